import type { MailView } from '#cluster-view';
import { formatNumber, t } from '#i18n';

/** The length of a queue that fills its gauge. The scale is logarithmic, so that a failover also shows. */
const FULL_QUEUE = 10_000;

/** Describes the mail traffic for the status line and the cluster view. `fill` ranges from 0 to 1. */
export function describeMail({ state, messages }: MailView) {
  return {
    text: t(`cluster-view:mail.${state}`, { count: messages, messages: formatNumber(messages) }),
    fill: state === 'queued' ? Math.min(1, Math.log(1 + messages) / Math.log(FULL_QUEUE)) : 0,
  };
}
