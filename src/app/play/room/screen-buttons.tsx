import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { computerState, getGenerationRules, rows } from '#domain/selectors';
import type { ConsoleId } from '#levels';
import { MANAGEMENT_WORKSTATION } from '#session';
import { ToggleButton } from '../../shell/controls/button.tsx';
import { focusShell } from './focus-shell.ts';
import { hasWorkstation, WORKSTATION_SCREEN } from './screens.ts';
import './screen-buttons.css';

/** A server that has stopped responding still displays its last image. */
const LIT_STATES: readonly string[] = ['running', 'hung', 'noSystem', 'setup'];

/** Shows a button for each server, and for the workstation, that opens its screen. */
export function ScreenButtons(props: {
  readonly world: World;
  /** The level's consoles. */
  readonly tools: readonly ConsoleId[];
  /** The name or ID of the open screen. */
  readonly shown: string | null;
  readonly onOpen: (name: string) => void;
}) {
  const { t } = useTranslation('room');
  const { world, shown, onOpen } = props;
  const isManaged = getGenerationRules(world).isServerCore;
  return (
    <>
      {rows(world, 'node').map(({ id, name }) => (
        <ToggleButton
          key={id}
          className="screen-button"
          size="small"
          aria-label={t('kvm.open', { node: name })}
          isSelected={shown === id || shown === name}
          onPress={() => {
            onOpen(name);
            // The panel moves the focus only when its screen changes.
            if (shown === id || shown === name) focusShell(world);
          }}
        >
          <ScreenIcon isLit={LIT_STATES.includes(computerState(world, id))} />
          {name}
        </ToggleButton>
      ))}
      {rows(world, 'node').length > 0 && hasWorkstation(world, props.tools) && (
        <ToggleButton
          {...(isManaged && {
            className: 'screen-button',
            'aria-label': t('kvm.open', { node: MANAGEMENT_WORKSTATION }),
          })}
          size="small"
          isSelected={shown === WORKSTATION_SCREEN}
          onPress={() => onOpen(WORKSTATION_SCREEN)}
        >
          <ScreenIcon isLit />
          {isManaged ? MANAGEMENT_WORKSTATION : t('kvm.workstation')}
        </ToggleButton>
      )}
    </>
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
