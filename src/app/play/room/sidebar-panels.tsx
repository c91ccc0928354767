import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { cableStatusAtPort, computerState, rows } from '#domain/selectors';
import { ActionButton, ToggleButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { formatPortName, getLinkStateTextKeys } from '../rack-room/port-text.ts';
import { hasWorkstation, type ScreenId, WORKSTATION_SCREEN } from './screens.ts';

/** A server that has stopped responding still displays its last image. */
const LIT_STATES: readonly string[] = ['running', 'hung', 'noSystem', 'setup'];

/** Shows a button for each server, and for the user's workstation, that opens its screen. */
export function ServerScreenButtons(props: {
  readonly world: World;
  readonly shown: ScreenId | null;
  readonly onOpen: (node: string) => void;
}) {
  const { t } = useTranslation('room');
  if (rows(props.world, 'node').length === 0) return null;
  return (
    <section className="side-part" aria-labelledby="screens-title">
      <h2 className="app-eyebrow" id="screens-title">
        {t('kvm.title')}
      </h2>
      <ul className="screens">
        {rows(props.world, 'node').map((node) => {
          const state = computerState(props.world, node.id);
          return (
            <li key={node.id}>
              <ToggleButton
                className="screen-button"
                aria-label={t('kvm.open', { node: node.name })}
                isSelected={props.shown === node.id}
                onPress={() => props.onOpen(node.name)}
              >
                <ScreenIcon isLit={LIT_STATES.includes(state)} />
                {node.name}
              </ToggleButton>
            </li>
          );
        })}
        {hasWorkstation(props.world) && (
          <li>
            <ToggleButton
              className="screen-button"
              isSelected={props.shown === WORKSTATION_SCREEN}
              onPress={() => props.onOpen(WORKSTATION_SCREEN)}
            >
              <ScreenIcon isLit />
              {t('kvm.workstation')}
            </ToggleButton>
          </li>
        )}
      </ul>
    </section>
  );
}

/** The summary lists at most this many cables without a link. The wiring list shows them all. */
const MAX_LISTED = 6;

/** Counts the cables and opens the wiring list. It names inactive links only if the level shows internals. */
export function WiringSummary(props: {
  readonly world: World;
  readonly showsInternals: boolean;
  readonly onOpen: () => void;
}) {
  const { t } = useTranslation('room');
  const { world, showsInternals, onOpen } = props;
  const cables = rows(world, 'cable');
  const down = cables.flatMap((cable) => {
    const state = cableStatusAtPort(world, cable.from);
    return state === 'up' || state === 'none' ? [] : [{ cable, state }];
  });
  return (
    <section className="side-part" aria-labelledby="wiring-summary">
      <h2 className="app-eyebrow" id="wiring-summary">
        {t('wiring.title')}
      </h2>
      <Card className="wiring-summary">
        <p>{t('wiring.summary', { count: cables.length })}</p>
        {!showsInternals && <p>{t('wiring.checkLeds')}</p>}
        {showsInternals && cables.length > 0 && down.length === 0 && <p>{t('wiring.allLinked')}</p>}
        {showsInternals && down.length > 0 && (
          <ul aria-label={t('wiring.darkTitle')}>
            {down.slice(0, MAX_LISTED).map(({ cable, state }) => (
              <li key={cable.id}>
                {formatPortName(world, cable.from)} → {formatPortName(world, cable.to)} ·{' '}
                <strong className="wiring-dark" data-link={state}>
                  {t(`wiring.${getLinkStateTextKeys(cable.cableKind === 'power')[state]}`)}
                </strong>
              </li>
            ))}
            {down.length > MAX_LISTED && <li>{t('wiring.darkMore', { count: down.length - MAX_LISTED })}</li>}
          </ul>
        )}
        <ActionButton size="small" onPress={onOpen}>
          {t('wiring.open')}
        </ActionButton>
      </Card>
    </section>
  );
}

function ScreenIcon({ isLit }: { readonly isLit: boolean }) {
  return (
    <svg
      width="18"
      height="15"
      viewBox="0 0 18 15"
      aria-hidden="true"
      className="screen-sign"
      data-lit={isLit}
    >
      <rect x="1" y="1" width="16" height="10" rx="1.5" />
      <path d="M6 14h6M9 11v3" />
    </svg>
  );
}
