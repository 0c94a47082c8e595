// The kinds of topics, as GET /admin/topics/{topic} describes them.

export const SCHEDULE_TARGET = 'schedule.target';

/** A search filter that leaves out the broker's own records in a schedule topic. */
export const NO_PROGRESS_RECORDS = '!("__schedule.progress" in headers)';

/** The topic that a schedule topic delivers to; empty for any other topic. */
export const scheduleTarget = (topic) => topic?.overrides[SCHEDULE_TARGET]?.trim() ?? '';

/** Whether a topic is neither a view nor a schedule topic. Only such a topic can have views, schedules and more partitions. */
export const isOrdinary = (topic) => !topic?.view_of && !scheduleTarget(topic);

const FIXED_IN_SCHEDULES = ['cleanup.policy', 'message.timestamp.type', 'remote.storage.enable', 'errors.deadletterqueue.group.enable', 'table.enable'];

/** Whether a config of an existing topic can be changed. A view stores nothing, so it has no storage configs. */
export function isEditable(topic, key) {
  if (['view.of', SCHEDULE_TARGET].includes(key)) return false;
  if (topic.view_of) return key.startsWith('view.') || ['description', 'owner', 'deletion.protection.enable'].includes(key);
  return !key.startsWith('view.') && !(scheduleTarget(topic) && FIXED_IN_SCHEDULES.includes(key));
}
