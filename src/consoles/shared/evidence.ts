import { formatWindowsEventMessage } from '#content';
import type { Evidence } from '#domain';
import { findPinnedEvent, findPinnedLogLine } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { Session } from '#session';
import { formatClusterLogLine } from './cluster-log-line.ts';

/** Command output cannot be rebuilt from the run's log, so its text is kept until the run saves it. */
const transcripts = new WeakMap<Session, Map<string, string>>();

const keyOf = ({ node, at, id }: Evidence): string => `${node} ${at} ${id}`;

/** Keeps the text of pinned command output. */
export function rememberTranscript(session: Session, evidence: Evidence, text: string): void {
  transcripts.set(
    session,
    (transcripts.get(session) ?? new Map<string, string>()).set(keyOf(evidence), text),
  );
}

/** Looks up pinned evidence in the current language. `text` is undefined if the entry no longer exists. */
export function describeEvidence(
  session: Session,
  evidence: Evidence,
): { readonly title: string; readonly text: string | undefined } {
  const { world } = session.frame();
  const { source, id } = evidence;
  if (source === 'command') {
    const title = t('incident:evidence.command', { program: id.replace(/\.\d+$/, '') });
    return { title, text: transcripts.get(session)?.get(keyOf(evidence)) };
  }
  if (source === 'clusterLog') {
    const line = findPinnedLogLine(world, evidence);
    return {
      title: t('incident:evidence.clusterLog'),
      text: line && formatClusterLogLine(line, world.startsAtMs),
    };
  }
  const event = findPinnedEvent(world, evidence);
  if (event === undefined) return { title: t('incident:evidence.unknownEvent'), text: undefined };
  return {
    title: t('incident:evidence.event', { id: event.eventId, source: event.source }),
    text: formatWindowsEventMessage(event, translate),
  };
}
