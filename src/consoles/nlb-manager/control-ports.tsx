import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NlbCluster, NlbHost } from '#domain';
import { nlbPortActions } from '#domain/selectors';
import { Button, Dialog, type ListColumn, ListView } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { buildControlPortsCommand, listCommonPortRules, type PortRuleStatusRow } from './host-port-rules.ts';

export interface ControlPortsDialogProps extends ConsoleDialogProps {
  readonly nlb: NlbCluster;
  /** A single host or all hosts in the cluster. */
  readonly hosts: readonly NlbHost[];
  /** The computer names of those hosts. */
  readonly nodes: readonly string[];
  /** The host or cluster name for the dialog title. */
  readonly name: string;
}

/** Enables, disables or drains one or all port rules on a host or on the whole cluster (B-26). */
export function ControlPortsDialog({
  nlb,
  hosts,
  nodes,
  name,
  commands,
  onClose,
}: ControlPortsDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-nlb', 'ui']);
  const [selected, setSelected] = useState<string | null>(null);
  const rows = listCommonPortRules(nlb, hosts);
  const chosen = rows.find(({ id }) => id === selected) ?? null;
  const isUdp = chosen?.rule.protocol === 'udp';
  return (
    <Dialog
      title={t('ports.title', { node: name })}
      width={32}
      onClose={onClose}
      buttons={<Button onPress={onClose}>{t('ui:button.close')}</Button>}
    >
      <div className="k-stack">
        <ListView
          label={t('rules.list')}
          rows={rows}
          columns={columnsOf(t)}
          selectedId={selected}
          onSelect={setSelected}
          emptyText={t('rules.none')}
        />
        <div className="k-row">
          {nlbPortActions.map((action) => {
            const hostCommands = nodes.map((node) => buildControlPortsCommand(node, action, chosen));
            const accepted = hostCommands.filter((command) => commands.query(command).ok);
            const [rejection] = hostCommands.map(commands.query).filter(({ ok }) => !ok);
            return (
              <Button
                key={action}
                isDisabled={isUdp || accepted.length === 0}
                reason={
                  isUdp ? t('reason.udpRule') : rejection === undefined ? '' : getRejectionMessage(rejection)
                }
                keepsFocus
                onPress={() => {
                  for (const command of accepted) commands.submit(command);
                }}
              >
                {t(`ports.${action}`)}
              </Button>
            );
          })}
        </div>
        <p className="k-note">{chosen === null ? t('ports.all') : t('ports.one')}</p>
      </div>
    </Dialog>
  );
}

function columnsOf(t: TFunction<'consoles-nlb'>): readonly ListColumn<PortRuleStatusRow>[] {
  return [
    { id: 'from', label: t('rules.from'), text: ({ rule }) => String(rule.from), width: 70 },
    { id: 'to', label: t('rules.to'), text: ({ rule }) => String(rule.to), width: 70 },
    {
      id: 'protocol',
      label: t('rules.protocol'),
      text: ({ rule }) => t(`protocol.${rule.protocol}`),
      width: 80,
    },
    { id: 'ports', label: t('column.status'), text: ({ ports }) => t(`ports.state.${ports}`) },
  ];
}
