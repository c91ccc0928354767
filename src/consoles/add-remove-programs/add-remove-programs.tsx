import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findNodeByName } from '#domain/selectors';
import { Button, ConsoleFrame, ListView, StatusBar } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { type InstalledProgram, listInstalledPrograms } from './installed-programs.ts';
import '../shared/windows-consoles.css';

/** Lists the software on a server, and uninstalls the virus scanner (K-2). */
export function AddRemovePrograms({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session, node);
  const [selected, setSelected] = useState<string | null>(null);
  const [isConfirming, setConfirming] = useState(false);
  const computer = findNodeByName(world, node);
  const programs = computer === undefined ? [] : listInstalledPrograms(t, computer);
  const uninstall = { type: 'controlVirusScanner', node, action: 'uninstall' } as const;
  const removeItem = (id: string | null) => {
    const program = programs.find((one) => one.id === id)?.id ?? 'none';
    const reason =
      program === 'virusScanner'
        ? getRejectionMessage(commands.query(uninstall))
        : t(`programs.cannotRemove.${program}`);
    const onAction = () => setConfirming(reason === '');
    return { id: 'remove', label: t('programs.remove'), isDisabled: reason !== '', reason, onAction };
  };
  const remove = removeItem(selected);
  return (
    <ConsoleFrame statusBar={<StatusBar parts={[t('programs.count', { count: programs.length })]} />}>
      <div className="k-programs">
        <p className="k-status">{t('programs.heading')}</p>
        <ListView<InstalledProgram>
          label={t('programs.list', { node })}
          rows={programs}
          columns={[
            { id: 'name', label: t('common.name'), text: ({ name }) => name, width: 280 },
            { id: 'details', label: t('programs.details'), text: ({ details }) => details },
          ]}
          fitsColumns
          icon={({ icon }) => ({ name: icon })}
          emptyText={t('programs.empty')}
          selectedId={selected}
          onSelect={setSelected}
          onDelete={(id) => removeItem(id).onAction()}
          contextMenu={(id) => (id === null ? [] : [removeItem(id)])}
        />
        <div className="k-end">
          <Button isDisabled={remove.isDisabled} reason={remove.reason} keepsFocus onPress={remove.onAction}>
            {remove.label}
          </Button>
        </div>
      </div>
      {isConfirming ? (
        <ConfirmationBox
          title={t('programs.virusScanner')}
          onConfirm={() => commands.submitAndWarn(uninstall)}
          onClose={() => setConfirming(false)}
        >
          {t('programs.confirm', { node })}
        </ConfirmationBox>
      ) : null}
    </ConsoleFrame>
  );
}
