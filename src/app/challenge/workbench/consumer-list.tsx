import { useTranslation } from 'react-i18next';
import type { Device } from '#domain';
import { clearNotices, showNotice } from '../../play/messages/notices.ts';
import { plugInCable, unplugCable } from '../../play/rack-room/hardware-commands.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { CheckboxField, FieldGroup } from '../../shell/controls/choice.tsx';
import { type Consumer, planConsumerCable } from './cabling.ts';
import type { Workbench } from './workbench.ts';

/** Cables a switch or a power source from its own end, with one check box for each device. */
export function ConsumerList(props: {
  readonly bench: Workbench;
  readonly source: Device;
  readonly consumers: readonly Consumer[];
}) {
  const { t } = useTranslation('challenge');
  const { session, world } = props.bench;
  const { source, consumers } = props;
  const available = consumers.filter(
    ({ device, connected }) => connected.length === 0 && planConsumerCable(world, source, device) !== null,
  );
  const connect = ({ device }: Consumer): boolean => {
    const ports = planConsumerCable(session.frame().world, source, device);
    return ports !== null && plugInCable(session, ...ports, 'auto').ok;
  };
  const toggle = (consumer: Consumer) => {
    if (consumer.connected.length === 0) connect(consumer);
    for (const port of consumer.connected) unplugCable(session, port);
  };
  const connectAll = () => {
    const omitted = available.flatMap((consumer) => (connect(consumer) ? [] : consumer.device.name));
    const devices = (omitted.length > 0 ? omitted : available.map(({ device }) => device.name)).join(', ');
    // The summary replaces the notices for the individual cables.
    clearNotices();
    if (omitted.length > 0) showNotice('warning', t('devices.sourceFull', { name: source.name, devices }));
    else showNotice('done', t('devices.connectedAll', { name: source.name, devices }));
  };
  const title = t('devices.connectTo', { name: source.name });
  return (
    <details className="challenge-consumers">
      <summary>{title}</summary>
      <FieldGroup className="challenge-checks" isInline aria-label={title}>
        <ActionButton
          size="small"
          aria-label={`${source.name}: ${t('devices.connectAll')}`}
          isDisabled={available.length === 0}
          onPress={connectAll}
        >
          {t('devices.connectAll')}
        </ActionButton>
        {consumers.map((consumer) => (
          <CheckboxField
            key={consumer.device.id}
            size="small"
            checked={consumer.connected.length > 0}
            disabled={consumer.connected.length === 0 && !available.includes(consumer)}
            onChange={() => toggle(consumer)}
          >
            {consumer.device.name}
          </CheckboxField>
        ))}
      </FieldGroup>
    </details>
  );
}
