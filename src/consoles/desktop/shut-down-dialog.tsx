import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import type { Session } from '#session';
import { Select } from '#ui';
import { CommandDialog } from '../shared/command-dialogs.tsx';
import { useCommands } from '../shared/use-commands.tsx';

type Choice = 'shutDown' | 'restart';

const choices: readonly Choice[] = ['shutDown', 'restart'];

/** The dialog for shutting down or restarting Windows. */
export function ShutDownDialog({
  session,
  node,
  onClose,
}: {
  session: Session;
  node: string;
  onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const commands = useCommands(session);
  const [choice, setChoice] = useState<Choice>('shutDown');
  const command: Command = { type: choice === 'restart' ? 'restartComputer' : 'shutDownComputer', node };
  return (
    <CommandDialog
      title={t('desktop.shutDown.title')}
      commands={commands}
      changes={[command]}
      onClose={onClose}
    >
      <Select
        label={t('desktop.shutDown.what')}
        value={choice}
        onChange={setChoice}
        options={choices.map((id) => ({ id, label: t(`desktop.shutDown.${id}`) }))}
        description={t(`desktop.shutDown.${choice}Hint`, { node })}
      />
    </CommandDialog>
  );
}
