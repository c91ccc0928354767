import { useTranslation } from 'react-i18next';
import { localizeEnumValue } from '#content';
import type { CableKind, Reliability, ShelfCard, ShelfDevice } from '#domain';
import { findSiteOfRack, rows } from '#domain/selectors';
import { formatNumber, translate } from '#i18n';
import { showNotice } from '../../play/messages/notices.ts';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { formatPartSpecs } from '../../play/room/parts/part-specs.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { formatDollars } from '../../shell/design-scores-text.ts';
import { BillTable } from './bill-table.tsx';
import { describePurpose, formatRoundDuration } from './catalog-text.ts';
import { describeOfferPower, hasRatings } from './power-text.ts';
import { listDevicesByRole, planCardPurchase, planPurchase } from './purchases.ts';
import type { Workbench } from './workbench.ts';

/** The catalog, the bill and the remaining model values. */
export function PartsTab(props: {
  readonly bench: Workbench;
  /** The rack in which purchases are installed. Empty selects the first one that has space. */
  readonly rack: string;
  readonly onRack: (rack: string) => void;
}) {
  const { bench, rack, onRack } = props;
  const { t } = useTranslation('challenge');
  const { world } = bench;
  const racks = [...new Set(rows(world, 'device').map((device) => device.rack))].toSorted();
  const describeRack = (name: string) => {
    const site = findSiteOfRack(world, name);
    return site === undefined ? t('parts.rack', { rack: name }) : t('parts.rackAtSite', { rack: name, site });
  };
  return (
    <div className="challenge-page challenge-parts">
      <section className="challenge-section">
        <div className="challenge-heading">
          <h2>{t('parts.catalog')}</h2>
          {racks.length > 1 && (
            <SelectField
              className="challenge-field"
              label={t('parts.installIn')}
              value={rack}
              options={[
                { id: '', label: t('parts.anyRack') },
                ...racks.map((name) => ({ id: name, label: describeRack(name) })),
              ]}
              onChange={onRack}
            />
          )}
        </div>
        <p className="challenge-note">{t('parts.modelValues')}</p>
        <ul className="challenge-catalog">
          {world.shelf?.devices.map((part) => (
            <DeviceOffer key={part.model} bench={bench} part={part} rack={rack === '' ? null : rack} />
          ))}
          {world.shelf?.cards.map((part) => (
            <CardOffer key={part.card} bench={bench} part={part} />
          ))}
        </ul>
      </section>
      <div className="challenge-section">
        <BillTable bench={bench} />
        <OtherRates bench={bench} />
      </div>
    </div>
  );
}

function Offer(props: {
  readonly name: string;
  readonly price: number;
  readonly quantity: number;
  readonly lines: readonly string[];
  readonly onBuy: () => void;
}) {
  const { t } = useTranslation('challenge');
  const { name, quantity } = props;
  return (
    <li className="challenge-offer">
      <div>
        <h3>
          {name} {quantity > 0 && <span className="challenge-count">{t('parts.bought', { quantity })}</span>}
        </h3>
        {props.lines.map((line) => (
          <p key={line} className="challenge-note">
            {line}
          </p>
        ))}
      </div>
      <span>{formatDollars(props.price)}</span>
      <ActionButton size="small" aria-label={t('parts.buyNamed', { name })} onPress={props.onBuy}>
        {t('parts.buy')}
      </ActionButton>
    </li>
  );
}

const formatRate = ({ failuresPerYear }: Reliability): string =>
  formatNumber(failuresPerYear, String(failuresPerYear).split('.')[1]?.length ?? 0);

function DeviceOffer(props: {
  readonly bench: Workbench;
  readonly part: ShelfDevice;
  readonly rack: string | null;
}) {
  const { t } = useTranslation('challenge');
  const { t: roomText } = useTranslation('room');
  const { bench, part } = props;
  const entry = bench.rules.catalog.devices[part.model];
  if (entry === undefined) return null;
  const buy = () => {
    const { world } = bench.session.frame();
    const command = planPurchase(world, part, props.rack);
    const fitsElsewhere = planPurchase(world, part, null) !== null;
    if (command === null) return showNotice('refused', t(fitsElsewhere ? 'parts.rackFull' : 'parts.noSpace'));
    const { name: device, rack, unit } = command;
    submitWithFeedback(bench.session, command, () => roomText('parts.placed', { device, rack, unit }));
  };
  return (
    <Offer
      name={localizeEnumValue('model', part.model, translate)}
      price={entry.price}
      quantity={bench.design.devices.filter(({ model }) => model === part.model).length}
      lines={[
        describePurpose(part),
        formatPartSpecs({ ...part, disksMb: [] }, roomText),
        ...(hasRatings(bench.world) ? describeOfferPower(part) : []),
        t('parts.reliability', { rate: formatRate(entry), repair: formatRoundDuration(entry.repairMs) }),
      ]}
      onBuy={buy}
    />
  );
}

function CardOffer({ bench, part }: { readonly bench: Workbench; readonly part: ShelfCard }) {
  const { t } = useTranslation(['challenge', 'room']);
  const card = localizeEnumValue('card', part.card, translate);
  const buy = () => {
    const command = planCardPurchase(listDevicesByRole(bench.session.frame().world), part.card);
    if (command === null) return showNotice('refused', t('parts.noSlot'));
    submitWithFeedback(bench.session, command, () => t('parts.cardBought', { card, name: command.device }));
  };
  return (
    <Offer
      name={card}
      price={bench.rules.catalog.cards[part.card] ?? 0}
      quantity={bench.design.cards.filter((one) => one.card === part.card).length}
      lines={[t('parts.purpose.card'), t(`room:parts.cardFacts.${part.portKind}`)]}
      onBuy={buy}
    />
  );
}

/** The failure rates and repair times of everything that is not bought from the catalog. */
function OtherRates({ bench: { world, rules } }: { readonly bench: Workbench }) {
  const { t } = useTranslation(['challenge', 'failure-test']);
  const { catalog } = rules;
  const offered = world.shelf?.devices ?? [];
  const hasScsi = offered.some(({ ports }) => ports.some(({ portKind }) => portKind === 'scsi'));
  const cables = (Object.keys(catalog.cables) as CableKind[]).filter((kind) => kind !== 'scsi' || hasScsi);
  const owned = [...new Set(rows(world, 'device').map(({ model }) => model))].filter((model) =>
    offered.every((part) => part.model !== model),
  );
  const others = world.sites === undefined ? (['disk'] as const) : (['disk', 'siteLink', 'site'] as const);
  const lines = [
    ...owned.map((model) => [localizeEnumValue('model', model, translate), catalog.devices[model]] as const),
    ...cables.map((kind) => [t(`failure-test:part.cable.${kind}`), catalog.cables[kind]] as const),
    ...others.map((kind) => [t(`rates.${kind}`), catalog[kind]] as const),
  ];
  return (
    <table className="data-table challenge-table">
      <caption>{t('rates.title')}</caption>
      <thead>
        <tr>
          <th scope="col">{t('rates.part')}</th>
          <th scope="col">{t('rates.perYear')}</th>
          <th scope="col">{t('rates.repair')}</th>
        </tr>
      </thead>
      <tbody>
        {lines.map(([name, rates]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{rates && formatRate(rates)}</td>
            <td>{rates && formatRoundDuration(rates.repairMs)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
