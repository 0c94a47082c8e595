// The routes and the navigation of the console.
import AccessPage from './access.js';
import AlertsPage from './alerts.js';
import AuditPage from './audit.js';
import BrokerPage from './broker.js';
import BrokersPage from './brokers.js';
import ChecklistPage from './checklist.js';
import ClientsPage from './clients.js';
import DeadLetterPage from './dead-letter.js';
import DeadLettersPage from './dead-letters.js';
import GroupPage from './group.js';
import GroupsPage from './groups.js';
import MessagesPage from './messages.js';
import MessagesTopicsPage from './messages-topics.js';
import MirrorsPage from './mirrors.js';
import OverviewPage from './overview.js';
import PartitionPage from './partition.js';
import PartitionsPage from './partitions.js';
import QueuesPage from './queues.js';
import SchedulePage from './schedule.js';
import SchedulesPage from './schedules.js';
import SubjectPage from './subject.js';
import SubjectsPage from './subjects.js';
import TablePage from './table.js';
import TablesPage from './tables.js';
import TopicPage from './topic.js';
import TopicActivityPage from './topic-activity.js';
import DeletedTopicsPage from './topics-deleted.js';
import TopicsPage from './topics.js';
import TransactionsPage from './transactions.js';
import { match } from '../lib/router.js';

/**
 * In navigation order. `g` followed by `key` is the shortcut, and `icon` is from components/Icon.js. Entries with `ofCluster` are hidden
 * from users without DESCRIBE on the cluster.
 */
export const NAVIGATION_GROUPS = [
  { heading: '', entries: [
    { name: 'overview', label: 'Overview', href: '/', key: 'o', icon: 'overview', ofCluster: true },
    { name: 'alerts', label: 'Alerts', href: '/console/alerts', key: 'a', icon: 'alerts', ofCluster: true },
  ] },
  { heading: 'Data', entries: [
    { name: 'topics', label: 'Topics', href: '/console/topics', key: 't', icon: 'topics' },
    { name: 'messages', label: 'Messages', href: '/console/messages', key: 'm', icon: 'messages' },
    { name: 'subjects', label: 'Schemas', href: '/console/subjects', key: 's', icon: 'schemas' },
    { name: 'schedules', label: 'Schedules', href: '/console/schedules', key: 'l', icon: 'clock' },
    { name: 'tables', label: 'Tables', href: '/console/tables', key: 'q', icon: 'tables' },
  ] },
  { heading: 'Applications', entries: [
    { name: 'clients', label: 'Clients', href: '/console/clients', key: 'i', icon: 'clients', ofCluster: true },
    { name: 'groups', label: 'Groups', href: '/console/groups', key: 'g', icon: 'groups' },
    { name: 'queues', label: 'Queues', href: '/console/queues', key: 'w', icon: 'queues' },
    { name: 'dead-letters', label: 'Dead-letter queues', href: '/console/dead-letters', key: 'd', icon: 'dlq', ofCluster: true },
    { name: 'transactions', label: 'Transactions', href: '/console/transactions', key: 'x', icon: 'transactions' },
  ] },
  { heading: 'Cluster', entries: [
    { name: 'brokers', label: 'Brokers', href: '/console/brokers', key: 'b', icon: 'brokers', ofCluster: true },
    { name: 'partitions', label: 'Partitions', href: '/console/partitions', key: 'p', icon: 'partitions' },
    { name: 'mirrors', label: 'Mirrors', href: '/console/mirrors', key: 'r', icon: 'link', ofCluster: true },
    { name: 'checklist', label: 'Production check', href: '/console/checklist', key: 'c', icon: 'check', ofCluster: true },
  ] },
  { heading: 'Security', entries: [
    { name: 'access', label: 'Access', href: '/console/access', key: 'u', icon: 'access', ofCluster: true },
    { name: 'audit', label: 'Audit log', href: '/console/audit', key: 'h', icon: 'audit', ofCluster: true },
  ] },
];

export const NAVIGATION = NAVIGATION_GROUPS.flatMap(({ entries }) => entries);

/** `section` is the navigation entry of a page. `crumb` returns its breadcrumb. */
const PAGES = [
  { pattern: '', section: 'overview', page: OverviewPage },
  { pattern: '/console', section: 'overview', page: OverviewPage },
  { pattern: '/console/topics', section: 'topics', page: TopicsPage },
  { pattern: '/console/topics/:topic', section: 'topics', page: TopicPage, crumb: ({ topic }) => topic },
  { pattern: '/console/topic-activity', section: 'topics', page: TopicActivityPage, crumb: () => 'Activity' },
  { pattern: '/console/deleted-topics', section: 'topics', page: DeletedTopicsPage, crumb: () => 'Deleted topics' },
  { pattern: '/console/clients', section: 'clients', page: ClientsPage },
  { pattern: '/console/messages', section: 'messages', page: MessagesTopicsPage },
  { pattern: '/console/messages/:topic', section: 'messages', page: MessagesPage, crumb: ({ topic }) => topic },
  { pattern: '/console/partitions', section: 'partitions', page: PartitionsPage },
  { pattern: '/console/partitions/:topic/:partition', section: 'partitions', page: PartitionPage, crumb: ({ topic, partition }) => `${topic}-${partition}` },
  { pattern: '/console/groups', section: 'groups', page: GroupsPage },
  { pattern: '/console/groups/:group', section: 'groups', page: GroupPage, crumb: ({ group }) => group },
  { pattern: '/console/queues', section: 'queues', page: QueuesPage },
  { pattern: '/console/dead-letters', section: 'dead-letters', page: DeadLettersPage },
  { pattern: '/console/dead-letters/:topic', section: 'dead-letters', page: DeadLetterPage, crumb: ({ topic }) => topic },
  { pattern: '/console/schedules', section: 'schedules', page: SchedulesPage },
  { pattern: '/console/schedules/:topic', section: 'schedules', page: SchedulePage, crumb: ({ topic }) => topic },
  { pattern: '/console/transactions', section: 'transactions', page: TransactionsPage },
  { pattern: '/console/subjects', section: 'subjects', page: SubjectsPage },
  { pattern: '/console/subjects/:subject', section: 'subjects', page: SubjectPage, crumb: ({ subject }) => subject },
  { pattern: '/console/tables', section: 'tables', page: TablesPage },
  { pattern: '/console/tables/:table', section: 'tables', page: TablePage, crumb: ({ table }) => table },
  { pattern: '/console/brokers', section: 'brokers', page: BrokersPage },
  { pattern: '/console/brokers/:broker', section: 'brokers', page: BrokerPage, crumb: ({ broker }) => `Broker ${broker}` },
  { pattern: '/console/mirrors', section: 'mirrors', page: MirrorsPage },
  { pattern: '/console/checklist', section: 'checklist', page: ChecklistPage },
  { pattern: '/console/access', section: 'access', page: AccessPage },
  { pattern: '/console/audit', section: 'audit', page: AuditPage },
  { pattern: '/console/alerts', section: 'alerts', page: AlertsPage },
];

/** The page for a path, with its path parameters; null if none matches. */
export function pageAt(pathname) {
  for (const entry of PAGES) {
    const parameters = match(entry.pattern, pathname);
    if (parameters) return { ...entry, parameters };
  }
  return null;
}
