import { type ReactNode, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackupSet, Command, ComputerNode, World } from '#domain';
import { computerState, findNodeByName } from '#domain/selectors';
import { formatClock } from '#i18n';
import type { Session } from '#session';
import { useRetainedState } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { useWorld } from '../shared/use-world.ts';
import {
  getKeyPressResult,
  initialSetupState,
  keysByPage,
  listAsrBackupSets,
  listAsrSetsWithFloppy,
  needsMediaSelection,
  type SetupKeyboardKey,
  type SetupState,
  type TextModePageId,
} from './setup-pages.ts';
import { TextModeProgressScreen } from './text-mode-progress-screen.tsx';
import { useSetupKeys } from './use-setup-keys.ts';
import './text-mode-setup.css';

/** The screen of a server with no operating system. It boots Setup from the CD, where F2 starts ASR. */
export function TextModeSetup({ session, node }: { session: Session; node: string }): ReactNode {
  const world = useWorld(session);
  const computer = findNodeByName(world, node);
  if (computer === undefined) return null;
  if (computerState(world, computer.id) === 'setup')
    return <TextModeProgressScreen world={world} computer={computer} />;
  return <SetupPrompts session={session} world={world} computer={computer} />;
}

interface SetupPromptsProps {
  readonly session: Session;
  readonly world: World;
  readonly computer: ComputerNode;
}

function SetupPrompts({ session, world, computer }: SetupPromptsProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const [state, setState] = useRetainedState<SetupState>('textMode.state', initialSetupState);
  const screen = useRef<HTMLElement>(null);
  const { page } = state;
  const titleId = useId();
  // The page on which the user pressed Enter without inserting any media.
  const [emptyAt, setEmptyAt] = useState<TextModePageId | null>(null);
  const command = commandOf(computer.name, state);
  const result = command === null ? null : session.query(command);
  const rejection = result === null ? '' : (getRejectionMessage(result) ?? '');
  const press = (key: SetupKeyboardKey) => {
    const answer = getKeyPressResult(state, key);
    setEmptyAt(key === 'enter' && needsMediaSelection(state) ? page : null);
    if (answer === null || (key !== 'f3' && rejection !== '')) return;
    if (answer !== 'begin') setState(answer);
    else if (command !== null) session.submit(command);
  };
  useSetupKeys(screen, page, press);
  const isDead = page === 'boot' && computer.systemDisk === 'dead';
  return (
    <section ref={screen} className="tm-screen" data-page={page} tabIndex={-1} aria-labelledby={titleId}>
      <h2 id={titleId} className="tm-title">
        {page === 'boot' ? t('setup.bootTitle', { node: computer.name }) : t('setup.title')}
      </h2>
      <div className="tm-body">
        <p>{isDead ? t('setup.boot.dead') : t(`setup.${page}.text`, { node: computer.name })}</p>
        {page === 'floppy' || page === 'media' ? (
          <BackupSetPicker world={world} computer={computer} state={state} page={page} onChange={setState} />
        ) : null}
        {page === 'boot' ? null : <p>{t(`setup.${page}.note`, { node: computer.name })}</p>}
        {emptyAt === page && needsMediaSelection(state) && (page === 'floppy' || page === 'media') ? (
          <p role="alert" className="tm-refusal">
            {t(`setup.${page}.choose`)}
          </p>
        ) : null}
        {rejection === '' ? null : (
          <p role="alert" className="tm-refusal">
            {rejection}
          </p>
        )}
      </div>
      <div className="tm-keys">
        {keysByPage[page].map((key) => (
          <button type="button" key={key} className="tm-key" onClick={() => press(key)}>
            {t(`setup.${page}.${key}` as 'setup.welcome.enter')}
          </button>
        ))}
      </div>
    </section>
  );
}

/**
 * Returns the page's reinstall or ASR command, or null. Setup validates it early to show why it would fail.
 */
function commandOf(node: string, { page, floppy, media }: SetupState): Command | null {
  if (page === 'welcome' || page === 'install') return { type: 'reinstallWindows', node };
  if (page === 'media' && floppy !== null && media !== null)
    return { type: 'restoreNode', node, floppy, media };
  return null;
}

interface BackupSetPickerProps {
  readonly world: World;
  readonly computer: ComputerNode;
  readonly state: SetupState;
  readonly page: Extract<TextModePageId, 'floppy' | 'media'>;
  readonly onChange: (state: SetupState) => void;
}

/** Lets the trainee select one of the available floppy disks or backup media by date. */
function BackupSetPicker({ world, computer, state, page, onChange }: BackupSetPickerProps): ReactNode {
  const { t, i18n } = useTranslation('consoles-backup');
  const name = useId();
  const sets = page === 'floppy' ? listAsrSetsWithFloppy(computer) : listAsrBackupSets(computer);
  if (sets.length === 0) return <p role="alert">{t(`setup.${page}.none`, { node: computer.name })}</p>;
  const label = ({ media, madeAt }: BackupSet) => {
    const clock = formatClock(world.startsAtMs + madeAt);
    const date = `${formatDate(world.startsAtMs, madeAt, i18n.language)} ${clock}`;
    const medium = media === 'Tape' ? t('destination.tape') : media;
    return t(`setup.${page}.one`, { node: computer.name, date, media: medium });
  };
  return (
    <fieldset className="tm-choice">
      <legend>{t(`setup.${page}.label`)}</legend>
      {sets.map((set) => (
        <label key={set.number}>
          <input
            type="radio"
            name={name}
            checked={state[page] === set.number}
            onChange={() => onChange({ ...state, [page]: set.number })}
          />{' '}
          {label(set)}
        </label>
      ))}
    </fieldset>
  );
}
