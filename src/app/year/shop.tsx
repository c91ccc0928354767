import { useTranslation } from 'react-i18next';
import { countInStock, EXPRESS_FACTOR, getYear, type Offer, type World } from '#domain';
import { translate } from '#i18n';
import { renderDeviceRearSvg } from '#rack/model';
import type { Session } from '#session';
import { describePurpose } from '../challenge/workbench/catalog-text.ts';
import { describeOfferPower, hasRatings } from '../challenge/workbench/power-text.ts';
import { formatSpare } from '../play/rack-room/part-text.ts';
import { PartPicture } from '../play/room/parts/part-picture.tsx';
import { formatPartSpecs } from '../play/room/parts/part-specs.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { Card, SectionCard } from '../shell/controls/card.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';

const formatOffer = (offer: Offer): string =>
  offer.kind === 'spare'
    ? formatSpare(offer.spare)
    : translate(`values:${offer.kind === 'device' ? 'model' : 'card'}.${offer.id}`, {});

interface ShopProps {
  readonly session: Session;
  readonly world: World;
}

/** Sells spares at a review. */
export function SparesShop(props: ShopProps) {
  const { t } = useTranslation('year');
  const { money, rules } = getYear(props.world);
  return (
    <SectionCard
      className="debrief-card year-stack"
      title={<span aria-live="polite">{t('shop.title', { money: formatDollars(money) })}</span>}
    >
      <OfferList {...props} offers={rules.offers.filter(({ kind }) => kind === 'spare')} />
      <p className="year-note">
        {t('shop.sparesNote', { factor: EXPRESS_FACTOR })}{' '}
        {rules.deliveryHours !== undefined && t('rules.delivery', { hours: rules.deliveryHours })}
      </p>
    </SectionCard>
  );
}

/** Sells the devices and cards of the design challenge's catalog. */
export function DeviceShop(props: ShopProps) {
  const { t } = useTranslation('year');
  return (
    <Card className="debrief-card year-catalog">
      <details>
        <summary>{t('shop.devices')}</summary>
        <p className="year-note">{t('shop.devicesNote')}</p>
        <OfferList
          {...props}
          offers={getYear(props.world).rules.offers.filter(({ kind }) => kind !== 'spare')}
        />
      </details>
    </Card>
  );
}

function OfferList({ offers, ...props }: ShopProps & { readonly offers: readonly Offer[] }) {
  return (
    <ul className="year-offers">
      {offers.map((offer) => (
        <OfferRow key={offer.id} {...props} offer={offer} />
      ))}
    </ul>
  );
}

function OfferRow({ session, world, offer }: ShopProps & { readonly offer: Offer }) {
  const { t } = useTranslation('year');
  const count = countInStock(world, offer);
  const values = { name: formatOffer(offer), price: formatDollars(offer.price) };
  const [buy, giveBack] = [
    { type: 'buyItem', item: offer.id },
    { type: 'returnItem', item: offer.id },
  ] as const;
  return (
    <li>
      <span>
        {values.name}
        {count > 0 && <span className="year-note"> · {t('shop.inStock', { number: count })}</span>}
      </span>
      <ActionButton
        size="small"
        aria-label={t('shop.return', values)}
        isDisabled={!session.query(giveBack).ok}
        onPress={() => session.submit(giveBack)}
      >
        −
      </ActionButton>
      <ActionButton
        size="small"
        aria-label={t('shop.buy', values)}
        isDisabled={!session.query(buy).ok}
        onPress={() => session.submit(buy)}
      >
        + {values.price}
      </ActionButton>
      <CatalogEntry world={world} model={offer.id} />
    </li>
  );
}

/** Shows a device as the design challenge's catalog does. */
function CatalogEntry({ world, model }: { readonly world: World; readonly model: string }) {
  const { t } = useTranslation(['room', 'challenge']);
  const part = getYear(world).rules.shelf.devices.find((one) => one.model === model);
  if (part === undefined) return null;
  const svg = renderDeviceRearSvg(model);
  const specs = [formatPartSpecs(part, t), ...(hasRatings(world) ? describeOfferPower(part) : [])];
  return (
    <div className="year-note year-catalog-entry">
      {svg !== undefined && <PartPicture svg={svg} />}
      {describePurpose(part)} {specs.join(' · ')}
    </div>
  );
}
