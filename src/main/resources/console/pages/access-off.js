import { html } from '../lib/html.js';
import { Empty } from '../components/states.js';

const NO_ACCESS_CONTROL = 40906;

/** Whether a request failed because the broker has no authorizer. */
export const isOff = (error) => error?.code === NO_ACCESS_CONTROL;

/** Explains how to enable authorization. */
export const NotControlled = () => html`<${Empty} title="Authorization is disabled">
  All operations are allowed. To enforce ACLs and roles, configure a super user and the authorizer on every broker, and restart the brokers:<br />
  <code>super.users=User:NAME</code><br /><code>authorizer.class.name=org.apache.kafka.metadata.<wbr />authorizer.StandardAuthorizer</code><//>`;
