import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NlbCluster, NlbHost, World } from '#domain';
import { Button, CheckBox, type ListColumn, ListView, NumberField, TextField } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import {
  buildHostRuleCommand,
  getRuleReadOnlyReason,
  type HostRule,
  type HostRuleSettings,
  listHostPortRules,
} from './host-port-rules.ts';
import { HostRuleDialog } from './host-rule-dialog.tsx';
import { ruleColumns } from './port-rules.tsx';

export interface HostSheetProps extends ConsoleDialogProps {
  readonly world: World;
  readonly nlb: NlbCluster;
  readonly host: NlbHost;
  /** The host's computer name. */
  readonly node: string;
}

type SettingsByRule = Readonly<Record<string, HostRuleSettings>>;

/** The Host Properties sheet. Only the per-host port rule settings are editable (B-13, B-14). */
export function HostSheet({ world, nlb, host, node, commands, onClose }: HostSheetProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const [shares, setShares] = useState<SettingsByRule>({});
  const [editing, setEditing] = useState<HostRule | null>(null);
  const rules = listHostPortRules(nlb, host);
  const shown = rules.map((row) => ({ ...row, share: shares[row.id] ?? row.share }));
  const changes = rules.flatMap((row) => buildHostRuleCommand(node, row, shares[row.id] ?? row.share) ?? []);
  return (
    <>
      <CommandSheet
        title={t('properties.title', { nlb: node })}
        width={36}
        hasApply
        commands={commands}
        changes={changes}
        onClose={onClose}
        tabs={[
          {
            id: 'host',
            label: t('page.host'),
            content: <HostParameters world={world} host={host} />,
          },
          {
            id: 'rules',
            label: t('page.rules'),
            content: <HostRules host={host} rows={shown} onEdit={setEditing} />,
          },
        ]}
      />
      {editing === null ? null : (
        <HostRuleDialog
          row={editing}
          before={rules.find(({ id }) => id === editing.id) ?? editing}
          node={node}
          commands={commands}
          onOk={(share) => {
            setShares({ ...shares, [editing.id]: share });
            setEditing(null);
          }}
          onClose={() => setEditing(null)}
        />
      )}
    </>
  );
}

/** Shows the read-only parameters that were set when the host was added (B-11, B-19). */
function HostParameters({ world, host }: { readonly world: World; readonly host: NlbHost }): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const nic = world.entities.nic[host.nic];
  return (
    <div className="k-stack">
      <NumberField label={t('host.priority')} labelPlacement="side" value={host.priority} isDisabled />
      <TextField label={t('host.dedicated')} labelPlacement="side" value={nic?.address ?? ''} isReadOnly />
      <TextField label={t('host.mask')} labelPlacement="side" value={nic?.mask ?? ''} isReadOnly />
      <TextField
        label={t('host.initial')}
        labelPlacement="side"
        value={t(`state.${host.initialState}`)}
        isReadOnly
      />
      <CheckBox isChecked={host.retainSuspended === true} isDisabled reason={t('host.fixed')}>
        {t('host.retain')}
      </CheckBox>
      <p className="k-note">{t('host.fixed')}</p>
    </div>
  );
}

/** Lists a host's port rules with its load weights and handling priorities. */
function HostRules(props: {
  readonly host: NlbHost;
  readonly rows: readonly HostRule[];
  readonly onEdit: (row: HostRule) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const { host, rows, onEdit } = props;
  const [selected, setSelected] = useState<string | null>(null);
  const chosen = rows.find(({ id }) => id === selected);
  const readOnlyReason = chosen === undefined ? null : getRuleReadOnlyReason(host, chosen);
  const reason = readOnlyReason === null ? t('rules.chooseFirst') : t(`reason.${readOnlyReason}`);
  const canEdit = chosen !== undefined && readOnlyReason === null;
  return (
    <div className="k-stack">
      <ListView
        label={t('rules.list')}
        rows={rows}
        columns={columnsOf(t)}
        fitsColumns
        selectedId={selected}
        onSelect={setSelected}
        onOpen={() => canEdit && onEdit(chosen)}
        emptyText={t('rules.none')}
      />
      <div className="k-row">
        <Button onPress={() => canEdit && onEdit(chosen)} isDisabled={!canEdit} reason={reason}>
          {t('rules.edit')}
        </Button>
      </div>
      <p className="k-note">{readOnlyReason === null ? t('share.note') : reason}</p>
    </div>
  );
}

function columnsOf(t: TFunction<'consoles-nlb'>): readonly ListColumn<HostRule>[] {
  const shared = ruleColumns(t);
  return [
    ...shared.slice(0, -1),
    {
      id: 'priority',
      label: t('column.priority'),
      text: ({ rule, share }) => (rule.filtering === 'single' ? String(share.handlingPriority) : ''),
      width: 70,
    },
    {
      id: 'load',
      label: t('share.loadColumn'),
      text: ({ rule, share }) =>
        rule.filtering === 'multiple' ? String(share.load ?? t('share.equal')) : '',
      width: 70,
    },
    ...shared.slice(-1),
  ];
}
