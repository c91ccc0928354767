import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { Button, CheckBox, ListView, TextField } from '#ui';
import { CommandDialog } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { buildLogOnTargetCommand, type TargetRow, targetRows } from './initiator-model.ts';
import type { PageProps } from './page-props.ts';

/** The Available Targets tab, which lists discovered targets and their status, and logs on or off. */
export function TargetsPage(props: PageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { world, computer, commands } = props;
  const [selected, setSelected] = useState<string | null>(null);
  const [loggingOn, setLoggingOn] = useState(false);
  const rows = targetRows(world, computer);
  const chosen = rows.find(({ id }) => id === selected);
  const target = chosen?.array ?? '';
  const logOff: Command = { type: 'logOffTarget', node: computer.name, target };
  const logOnResult = commands.query(buildLogOnTargetCommand(computer.name, target, false));
  const logOffResult = commands.query(logOff);
  const reasonOf = (result: typeof logOnResult) =>
    chosen === undefined ? t('iscsi.chooseTarget') : getRejectionMessage(result);
  return (
    <div className="ii-page">
      <p>{rows.length === 0 ? t('iscsi.noTargets') : t('iscsi.targetsText')}</p>
      <div className="ii-list">
        <ListView<TargetRow>
          label={t('iscsi.targets')}
          columns={[
            { id: 'name', label: t('iscsi.name'), text: ({ name }) => name, width: 300 },
            {
              id: 'status',
              label: t('iscsi.status'),
              text: ({ status }) => t(`iscsi.state.${status}`),
              width: 120,
            },
          ]}
          rows={rows}
          icon={() => ({ name: 'storage' })}
          selectedId={selected}
          onSelect={setSelected}
        />
      </div>
      <div className="k-row">
        <Button
          isDisabled={!logOnResult.ok}
          reason={reasonOf(logOnResult)}
          onPress={() => setLoggingOn(true)}
        >
          {t('iscsi.logOn')}
        </Button>
        <Button
          isDisabled={!logOffResult.ok}
          reason={reasonOf(logOffResult)}
          onPress={() => commands.submit(logOff)}
        >
          {t('iscsi.logOff')}
        </Button>
      </div>
      {loggingOn && chosen !== undefined ? (
        <LogOnToTarget {...props} target={chosen} onClose={() => setLoggingOn(false)} />
      ) : null}
    </div>
  );
}

function LogOnToTarget({
  computer,
  commands,
  target,
  onClose,
}: PageProps & { readonly target: TargetRow; readonly onClose: () => void }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [persistent, setPersistent] = useState(false);
  return (
    <CommandDialog
      title={t('iscsi.logOnTitle')}
      width={28}
      validation="onSubmit"
      commands={commands}
      changes={[buildLogOnTargetCommand(computer.name, target.array, persistent)]}
      onClose={onClose}
    >
      <div className="k-stack">
        <TextField label={t('iscsi.targetName')} value={target.name} isReadOnly />
        <CheckBox isChecked={persistent} onChange={setPersistent}>
          {t('iscsi.restore')}
        </CheckBox>
      </div>
    </CommandDialog>
  );
}
