import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, GroupBox, Icon, ListBox } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { buildSetBindingOrderCommand, moveAdapter } from './binding-order.ts';
import type { ConnectionRow } from './connection-list.ts';

export interface BindingOrderDialogProps extends ConsoleDialogProps {
  readonly node: string;
  /** The connections in their current binding order. */
  readonly rows: readonly ConnectionRow[];
}

/**
 * The Adapters and Bindings dialog, which changes the binding order of a server's connections. On a cluster
 * node, the public connection should be first (W-37).
 */
export function BindingOrderDialog({ node, rows, commands, onClose }: BindingOrderDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const before = rows.map((row) => row.adapter);
  const [order, setOrder] = useState<readonly string[]>(before);
  const [selected, setSelected] = useState<string | null>(before[0] ?? null);
  const command = buildSetBindingOrderCommand(node, order);
  const isChanged = order.some((adapter, index) => adapter !== before[index]);
  const listed = order.flatMap((adapter) => rows.find((row) => row.adapter === adapter) ?? []);
  const move = (step: -1 | 1) => (
    <Button
      keepsFocus
      isDisabled={selected === null || moveAdapter(order, selected, step) === order}
      reason={selected === null ? t('network.bindings.selectOne') : undefined}
      onPress={() => selected !== null && setOrder(moveAdapter(order, selected, step))}
    >
      <span aria-hidden="true">{step < 0 ? '▲ ' : '▼ '}</span>
      {t(step < 0 ? 'ui:dual.moveUp' : 'ui:dual.moveDown')}
    </Button>
  );
  const page = (
    <GroupBox label={t('network.bindings.connections')}>
      <div className="k-stack">
        <p>{t('network.bindings.intro')}</p>
        <ListBox
          label={t('network.bindings.order')}
          options={listed.map(({ adapter, nic, portLabel }) => ({
            id: adapter,
            label: t('network.bindings.connection', { name: nic.name, port: portLabel }),
            icon: <Icon name="interface" />,
          }))}
          selectedIds={selected === null ? [] : [selected]}
          onSelect={([id]) => setSelected(id ?? null)}
          rows={5}
        />
        <div className="k-row">
          {move(-1)}
          {move(1)}
        </div>
      </div>
    </GroupBox>
  );
  return (
    <CommandSheet
      title={t('network.bindings.title')}
      tabs={[{ id: 'bindings', label: t('network.bindings.tab'), content: page }]}
      problem={getRejectionMessage(commands.query(command))}
      commands={commands}
      changes={isChanged ? [command] : []}
      onClose={onClose}
    />
  );
}
