import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { translateFor } from '#content';
import type { Evidence, World } from '#domain';
import { translate } from '#i18n';
import type { Session } from '#session';
import type { Game } from '../../../game/game.ts';
import { getPinnedOutputStore } from '../../../game/run-stores.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import { loadConsoles } from '../load-consoles.ts';
import { formatEntryTime } from './entry-time.ts';
import './incident.css';

/** The sidebar section with the pinned evidence. Shown once something is pinned. */
export function EvidencePanel({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation('incident');
  if ((world.goal.incident?.evidence.length ?? 0) === 0) return null;
  const canRemove = game.can.controls && world.goal.outcome === 'running';
  return (
    <section className="side-part" aria-labelledby="evidence-title">
      <h2 className="app-eyebrow" id="evidence-title">
        {t('evidence.title')}
      </h2>
      <EvidenceList session={game.session} world={world} canRemove={canRemove} />
    </section>
  );
}

const keyOf = ({ source, node, at, id }: Evidence): string => `${source} ${node} ${at} ${id}`;

interface EvidenceListProps {
  readonly session: Session;
  readonly world: World;
  readonly canRemove: boolean;
}

/** Lists the pinned evidence in the order in which it was pinned. */
export function EvidenceList(props: EvidenceListProps) {
  // Renders again when the language changes.
  useTranslation();
  const pinned = props.world.goal.incident?.evidence ?? [];
  if (pinned.length === 0)
    return (
      <p className="incident-note">{translateFor(props.world, translate)('incident:evidence.empty', {})}</p>
    );
  return (
    <ul className="evidence">
      {pinned.map((evidence) => (
        <EvidenceItem key={keyOf(evidence)} {...props} evidence={evidence} />
      ))}
    </ul>
  );
}

/**
 * Returns an entry's title and text, or undefined until the consoles have loaded. Command output cannot be
 * rebuilt from the run's log, so its text is saved with the run.
 */
function useEvidenceDescription(session: Session, evidence: Evidence) {
  const { language } = useTranslation().i18n;
  const consoles = useResolvedValue(loadConsoles, 'consoles');
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text depends on the language
  const described = useMemo(
    () => consoles?.describeEvidence(session, evidence),
    [consoles, session, evidence, language],
  );
  const saved = getPinnedOutputStore(session);
  const key = keyOf(evidence);
  const output = evidence.source === 'command' ? described?.text : undefined;
  useEffect(() => {
    if (output !== undefined && saved.get()[key] !== output) saved.set({ ...saved.get(), [key]: output });
  }, [saved, key, output]);
  return described && { title: described.title, text: described.text ?? saved.get()[key] };
}

function EvidenceItem({
  session,
  world,
  canRemove,
  evidence,
}: EvidenceListProps & { readonly evidence: Evidence }) {
  const { t } = useTranslation('incident');
  const described = useEvidenceDescription(session, evidence);
  if (described === undefined) return null;
  const origin = `${evidence.node} · ${formatEntryTime(world, evidence.at)}`;
  return (
    <Card as="li">
      <details>
        <summary>
          {described.title} <span className="incident-note">{origin}</span>
        </summary>
        <p className="evidence-text" data-source={evidence.source}>
          {described.text ?? t('evidence.unavailable')}
        </p>
      </details>
      {canRemove && (
        <ActionButton
          size="small"
          kind="quiet"
          aria-label={`${t('evidence.remove')}: ${described.title}, ${origin}`}
          onPress={() => submitWithFeedback(session, { type: 'unpinEvidence', ...evidence })}
        >
          ✕
        </ActionButton>
      )}
    </Card>
  );
}
