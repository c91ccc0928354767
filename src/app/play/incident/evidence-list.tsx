import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Evidence, World } from '#domain';
import { formatClock } from '#i18n';
import type { Session } from '#session';
import type { Game } from '../../game/game.ts';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { loadConsoles } from '../load-consoles.ts';
import './incident.css';

/** The sidebar section with the pinned evidence. Shown only in a case. */
export function EvidencePanel({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation('incident');
  if (world.goal.incident === undefined) return null;
  const canRemove = game.isOwn && world.goal.outcome === 'running';
  return (
    <section className="side-part" aria-labelledby="evidence-title">
      <h2 className="app-eyebrow" id="evidence-title">
        {t('evidence.title')}
      </h2>
      <EvidenceList session={game.session} world={world} canRemove={canRemove} />
    </section>
  );
}

interface EvidenceListProps {
  readonly session: Session;
  readonly world: World;
  readonly canRemove: boolean;
}

/** Lists the pinned evidence in the order in which it was pinned. */
export function EvidenceList(props: EvidenceListProps) {
  const { t } = useTranslation('incident');
  const pinned = props.world.goal.incident?.evidence ?? [];
  if (pinned.length === 0) return <p className="incident-note">{t('evidence.empty')}</p>;
  return (
    <ul className="evidence">
      {pinned.map((evidence) => (
        <EvidenceItem key={Object.values(evidence).join()} {...props} evidence={evidence} />
      ))}
    </ul>
  );
}

function EvidenceItem({
  session,
  world,
  canRemove,
  evidence,
}: EvidenceListProps & { readonly evidence: Evidence }) {
  const { t, i18n } = useTranslation('incident');
  const consoles = useResolvedValue(loadConsoles, 'consoles');
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text depends on the language
  const described = useMemo(
    () => consoles?.describeEvidence(session, evidence),
    [consoles, session, evidence, i18n.language],
  );
  if (described === undefined) return null;
  const origin = `${evidence.node} · ${formatClock(world.startsAtMs + evidence.at)}`;
  return (
    <li className="app-card">
      <details>
        <summary>
          {described.title} <span className="incident-note">{origin}</span>
        </summary>
        <p className="evidence-text" data-source={evidence.source}>
          {described.text ?? t('evidence.unavailable')}
        </p>
      </details>
      {canRemove && (
        <button
          type="button"
          className="app-button"
          data-size="small"
          data-kind="quiet"
          aria-label={`${t('evidence.remove')}: ${described.title}, ${origin}`}
          onClick={() => submitWithFeedback(session, { type: 'unpinEvidence', ...evidence })}
        >
          ✕
        </button>
      )}
    </li>
  );
}
