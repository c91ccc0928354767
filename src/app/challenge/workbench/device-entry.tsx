import { useTranslation } from 'react-i18next';
import { localizeEnumValue } from '#content';
import type { Device } from '#domain';
import { findCableAtPort, findSiteOfRack, hasInputPower } from '#domain/selectors';
import { translate } from '#i18n';
import type { PowerLoad } from '#session';
import { showNotice } from '../../play/messages/notices.ts';
import { plugInCable, submitWithFeedback, unplugCable } from '../../play/rack-room/hardware-commands.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { formatDollars } from '../../shell/design-scores-text.ts';
import { ToneIcon } from '../../shell/tone.tsx';
import { type DeviceCabling, listMissingCards, type PortCabling } from './cabling.ts';
import { ConsumerList } from './consumer-list.tsx';
import { keepFocusInSection } from './keep-focus-in-section.ts';
import { describeDraw, describeLoad, hasRatings } from './power-text.ts';
import { listFreeSlots, planCardPurchase } from './purchases.ts';
import type { Workbench } from './workbench.ts';

/** Shows a device's facts and cables. Each cable takes one choice: the device at its other end. */
export function DeviceEntry(props: {
  readonly bench: Workbench;
  readonly entry: DeviceCabling;
  readonly load: PowerLoad | undefined;
  /** The devices that have this one as their template. */
  readonly followers: readonly Device[];
}) {
  const { t } = useTranslation('challenge');
  const { bench, entry } = props;
  const { session, world, rules } = bench;
  const { device, template, remoteTwin, freePorts } = entry;
  const { name } = device;
  const isPowered = hasInputPower(world, device.id);
  const details = [
    localizeEnumValue('model', device.model, translate),
    findSiteOfRack(world, device.rack),
    ...(hasRatings(world) ? describeDraw(device) : []),
    freePorts === null ? undefined : t('devices.freePorts', { free: freePorts }),
  ];
  const remove = () => {
    keepFocusInSection();
    const refund = formatDollars(rules.catalog.devices[device.model]?.price ?? 0);
    submitWithFeedback(session, { type: 'returnPart', device: name }, () =>
      t('devices.removed', { name, refund }),
    );
  };
  return (
    <div className="challenge-device">
      <div className="challenge-heading">
        <h3>{name}</h3>
        {!isPowered && (
          <span data-tone="alarm">
            <ToneIcon tone="alarm" />
            {t('devices.noPower')}
          </span>
        )}
        {device.fromShelf === true ? (
          <ActionButton size="small" kind="quiet" aria-label={t('removeNamed', { name })} onPress={remove}>
            {t('remove')}
          </ActionButton>
        ) : (
          <span className="challenge-note">{t('devices.owned')}</span>
        )}
      </div>
      <p className="challenge-note">{details.filter(Boolean).join(' · ')}</p>
      {props.load !== undefined && <Load load={props.load} />}
      <div className="challenge-device-body" tabIndex={-1}>
        {template !== undefined && (
          <CopyButton bench={bench} template={template} targets={[device]} side="from" />
        )}
        {remoteTwin !== undefined && (
          <p className="challenge-note">{t('devices.otherSite', { from: remoteTwin.name })}</p>
        )}
        {device.slots !== undefined && <Cards bench={bench} device={device} />}
        <div className="challenge-ports">
          {entry.ports.map((cabling) => (
            <PortField key={cabling.port.id} bench={bench} device={device} cabling={cabling} />
          ))}
        </div>
        {entry.consumers.length > 0 && (
          <ConsumerList bench={bench} source={device} consumers={entry.consumers} />
        )}
        {props.followers.length > 1 && (
          <CopyButton bench={bench} template={device} targets={props.followers} side="to" />
        )}
      </div>
    </div>
  );
}

function Load({ load }: { readonly load: PowerLoad }) {
  const { facts, warnings } = describeLoad(load);
  return (
    <>
      <p className="challenge-load">{facts}</p>
      {warnings.map((warning) => (
        <p key={warning} className="challenge-load" data-tone="warning">
          <ToneIcon tone="warning" />
          {warning}
        </p>
      ))}
    </>
  );
}

function CopyButton(props: {
  readonly bench: Workbench;
  readonly template: Device;
  readonly targets: readonly Device[];
  /** The side that the text names. The button is on the card of the other side. */
  readonly side: 'from' | 'to';
}) {
  const { t } = useTranslation('challenge');
  const { session } = props.bench;
  const { template, side } = props;
  const plans = props.targets
    .map((target) => ({
      cards: listMissingCards(template, target),
      command: { type: 'copyCabling', from: template.name, to: target.name } as const,
    }))
    .filter(({ cards, command }) => cards.length > 0 || session.query(command).ok);
  if (plans.length === 0) return null;
  const names = { from: template.name, to: plans.map(({ command }) => command.to).join(', ') };
  const text = t(
    `devices.${plans.some(({ cards }) => cards.length > 0) ? 'copyWithCards' : 'copy'}.${side}`,
    names,
  );
  const copy = () => {
    keepFocusInSection();
    for (const { cards, command } of plans) {
      if (!cards.every((card) => submitWithFeedback(session, card).ok)) return;
      // The switches and power sources can run out of ports before the last device.
      if (session.query(command).ok) session.submit(command);
    }
    showNotice('done', t('devices.copied', names));
  };
  return (
    <ActionButton
      size="small"
      aria-label={`${side === 'from' ? names.to : names.from}: ${text}`}
      onPress={copy}
    >
      {text}
    </ActionButton>
  );
}

function Cards({ bench, device }: { readonly bench: Workbench; readonly device: Device }) {
  const { t } = useTranslation('challenge');
  const { session, world } = bench;
  const describe = (card: string) => ({
    card: localizeEnumValue('card', card, translate),
    name: device.name,
  });
  const add = (card: string) => {
    const command = planCardPurchase([device], card);
    if (command !== null) submitWithFeedback(session, command, () => t('parts.cardBought', describe(card)));
  };
  return (
    <div className="challenge-cards">
      {world.shelf?.cards.map(({ card }) => (
        <ActionButton
          size="small"
          key={card}
          aria-label={t('devices.addCard', describe(card))}
          isDisabled={listFreeSlots(device).length === 0}
          onPress={() => add(card)}
        >
          + {describe(card).card}
        </ActionButton>
      ))}
    </div>
  );
}

function PortField(props: {
  readonly bench: Workbench;
  readonly device: Device;
  readonly cabling: PortCabling;
}) {
  const { t } = useTranslation('challenge');
  const { session, world, rules } = props.bench;
  const { name, cards } = props.device;
  const { port, peer, targets } = props.cabling;
  const label = /^\d/.test(port.label) ? t('devices.link', { port: port.label }) : port.label;
  const slot = cards?.find((card) => card.port === port.id)?.slot;
  const unplug = () => findCableAtPort(world, port.id) === undefined || unplugCable(session, port.id).ok;
  const connect = (id: string) => {
    const target = targets.find(({ device }) => device.id === id);
    if (unplug() && target !== undefined) plugInCable(session, port.id, target.port, 'auto');
  };
  const removeCard = (from: number) => {
    keepFocusInSection();
    if (unplug()) submitWithFeedback(session, { type: 'removeCard', device: name, slot: from });
  };
  const price = formatDollars(rules.catalog.siteLink.price);
  const options = targets.map(({ device, isSiteLink }) => ({
    id: device.id,
    label: isSiteLink ? t('devices.siteLink', { name: device.name, price }) : device.name,
  }));
  return (
    <div className="challenge-port" data-kind={port.portKind}>
      <SelectField
        className="challenge-field"
        label={
          <>
            <span className="u-hidden">{name} </span>
            {label}
          </>
        }
        data-empty={!peer}
        value={peer?.device ?? ''}
        options={[{ id: '', label: t('devices.noCable') }, ...options]}
        onChange={connect}
      />
      {slot !== undefined && (
        <ActionButton
          size="small"
          kind="quiet"
          aria-label={t('devices.removeCard', { name, port: label })}
          onPress={() => removeCard(slot)}
        >
          <span aria-hidden="true">✕</span>
        </ActionButton>
      )}
    </div>
  );
}
