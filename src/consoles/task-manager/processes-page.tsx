import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Process } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { Button, type ListColumn, ListView, type MenuEntry, useCloseWindow } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { buildEndProcessCommand, getEndProcessDisabledReason, getEndProcessWarning } from './end-process.ts';
import { formatKilobytes, type TaskManagerTranslator } from './formatters.ts';

export interface ProcessesPageProps {
  readonly node: string;
  readonly processes: readonly Process[];
  /** Returns the disk that a `chkdsk` process is checking. */
  readonly findDisk: (process: Process) => number | undefined;
  /** The Cluster service account. */
  readonly account: string;
  readonly commands: CommandRunner;
}

/** The Processes tab, which lists running processes with their CPU and memory usage. */
export function ProcessesPage({
  node,
  processes,
  findDisk,
  account,
  commands,
}: ProcessesPageProps): ReactNode {
  const { t } = useTranslation('consoles-task-manager');
  const [selected, setSelected] = useState<string | null>(null);
  const [ending, setEnding] = useState<Process | undefined>();
  const close = useCloseWindow();
  const chosen = processes.find(({ id }) => id === selected);
  const item = endItem(t, chosen, () => setEnding(chosen));
  const command = ending === undefined ? null : buildEndProcessCommand(ending, node, findDisk(ending));
  return (
    <div className="tm-page">
      <ListView<Process>
        label={t('processes.list', { node })}
        columns={columnsOf(t, account)}
        rows={processes}
        defaultSort={{ column: 'cpu', direction: 'descending' }}
        selectedId={selected}
        onSelect={setSelected}
        onDelete={() => item.isDisabled || item.onAction()}
        contextMenu={(id) => {
          const process = processes.find((candidate) => candidate.id === id);
          return process === undefined ? [] : [endItem(t, process, () => setEnding(process)) as MenuEntry];
        }}
      />
      <div className="k-end">
        <Button isDisabled={item.isDisabled} reason={item.reason} keepsFocus onPress={item.onAction}>
          {item.label}
        </Button>
      </div>
      {ending === undefined ? null : (
        <ConfirmationBox
          title={t('processes.warning')}
          isConfirmDefault={command === null}
          onConfirm={() => (command === null ? close() : commands.submit(command))}
          onClose={() => setEnding(undefined)}
        >
          {command === null
            ? t('processes.endSelf')
            : t(`processes.${getEndProcessWarning(ending)}`, {
                image: ending.image,
              })}
        </ConfirmationBox>
      )}
    </div>
  );
}

interface EndItem {
  readonly id: string;
  readonly label: string;
  readonly isDisabled: boolean;
  readonly reason: string;
  readonly onAction: () => void;
}

function endItem(t: TaskManagerTranslator, process: Process | undefined, onAction: () => void): EndItem {
  const label = t('processes.end');
  const disabledItem = (reason: string) => ({ id: 'end', label, isDisabled: true, reason, onAction });
  if (process === undefined) return disabledItem(t('processes.noSelection'));
  const disabledReason = getEndProcessDisabledReason(process);
  return disabledReason === null
    ? { id: 'end', label, isDisabled: false, reason: '', onAction }
    : disabledItem(t(`unendable.${disabledReason}`));
}

function columnsOf(t: TaskManagerTranslator, account: string): readonly ListColumn<Process>[] {
  return [
    { id: 'image', label: t('column.image'), text: ({ image }) => image, width: 138 },
    {
      id: 'pid',
      label: t('column.pid'),
      text: ({ pid }) => String(pid),
      sortBy: ({ pid }) => pid,
      align: 'end',
      width: 50,
    },
    {
      id: 'cpu',
      label: t('column.cpu'),
      text: ({ cpuPercent }) => formatNumber(cpuPercent).padStart(2, '0'),
      sortBy: ({ cpuPercent }) => cpuPercent,
      align: 'end',
      width: 60,
    },
    {
      id: 'memory',
      label: t('column.memory'),
      text: ({ memoryKb }) => formatKilobytes(t, memoryKb),
      sortBy: ({ memoryKb }) => memoryKb,
      align: 'end',
      width: 90,
    },
    {
      id: 'user',
      label: t('column.user'),
      text: ({ user }) => (user === 'cluster' ? account : t(`user.${user}`)),
    },
  ];
}
