import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, ComputerNode, World } from '#domain';
import {
  clockOffset,
  findNodeByName,
  parseTimeOfDaySeconds,
  timeOfDayToClockOffsetSeconds,
} from '#domain/selectors';
import { formatClock } from '#i18n';
import { Button, TextField, useCloseWindow } from '#ui';
import { formatDate } from '../shared/calendar.ts';
import type { ConsoleProps } from '../shared/console-props.ts';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { useWorldValue } from '../shared/use-world.ts';
import { WarningList } from '../shared/warning-list.tsx';
import '../shared/windows-consoles.css';

/** Formats the time on a computer's system clock. */
function formatSystemTime({ startsAtMs, now }: World, node: ComputerNode | undefined): string {
  return formatClock(startsAtMs + now + (node === undefined ? 0 : clockOffset(node)));
}

/**
 * The Date and Time control panel, which sets a server's clock. Kerberos requires the clock to be within five
 * minutes of domain time (F-31).
 */
export function DateAndTime({ session, node }: ConsoleProps): ReactNode {
  const { t, i18n } = useTranslation(['consoles-windows', 'ui']);
  const commands = useCommands(session);
  const close = useCloseWindow();
  const shown = useWorldValue(session, (world) => formatSystemTime(world, findNodeByName(world, node)));
  const [typed, setTyped] = useState<string | null>(null);
  const { world } = session.frame();
  const computer = findNodeByName(world, node);
  if (computer === undefined) return null;
  const seconds = typed === null ? null : parseTimeOfDaySeconds(typed);
  const ahead = seconds === null ? null : timeOfDayToClockOffsetSeconds(world, seconds);
  const command: CommandOf<'setClock'> | null =
    ahead === null ? null : { type: 'setClock', node, aheadSeconds: ahead };
  const result = command === null ? null : commands.query(command);
  const isInvalid = typed !== null && ahead === null;
  const blocked = isInvalid
    ? t('clock.invalid')
    : result === null
      ? undefined
      : getRejectionMessage(result) || undefined;
  const apply = () => {
    if (command !== null && !commands.submit(command).ok) return false;
    setTyped(null);
    return true;
  };
  return (
    <form
      className="c-console k-sheet"
      onSubmit={(event) => {
        event.preventDefault();
        if (blocked === undefined && apply()) close();
      }}
    >
      <div className="k-stack k-tabs">
        <p>{t('clock.date', { date: formatDate(world.startsAtMs, world.now, i18n.language) })}</p>
        <TextField
          label={t('clock.time')}
          value={typed ?? shown}
          onChange={setTyped}
          maxLength={8}
          description={t('clock.hint')}
        />
        <WarningList texts={result === null ? [] : warningTexts(result)} />
        <p className="k-note">{t('clock.note')}</p>
      </div>
      <div className="c-dialog-buttons">
        <Button type="submit" isDefault isDisabled={blocked !== undefined} reason={blocked}>
          {t('ui:button.ok')}
        </Button>
        <Button onPress={close}>{t('ui:button.cancel')}</Button>
        <Button
          isDisabled={blocked !== undefined || typed === null}
          reason={blocked ?? t('clock.unchanged')}
          onPress={apply}
        >
          {t('ui:button.apply')}
        </Button>
      </div>
    </form>
  );
}
