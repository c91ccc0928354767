import { describeWindowsEvent } from '#content';
import type { Evidence } from '#domain';
import { buildClusterLog, listWindowsEvents } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { Session } from '#session';
import { formatClusterLogLine } from './cluster-log-line.ts';

/** Command output cannot be rebuilt from the run's log, so its text lasts only until the page is reloaded. */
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
  const { source, node, id } = evidence;
  const isEntry = (entry: Pick<Evidence, 'id' | 'at'>) => entry.id === id && entry.at === evidence.at;
  if (source === 'command') {
    const title = t('incident:evidence.command', { program: id.replace(/\.\d+$/, '') });
    return { title, text: transcripts.get(session)?.get(keyOf(evidence)) };
  }
  if (source === 'clusterLog') {
    const line = buildClusterLog(world, node).lines.find(isEntry);
    return {
      title: t('incident:evidence.clusterLog'),
      text: line && formatClusterLogLine(line, world.startsAtMs),
    };
  }
  const event = listWindowsEvents(world, node).find(isEntry);
  if (event === undefined) return { title: t('incident:evidence.unknownEvent'), text: undefined };
  return {
    title: t('incident:evidence.event', { id: event.eventId, source: event.source }),
    text: describeWindowsEvent(event, translate)?.description,
  };
}
