import { useTranslation } from 'react-i18next';
import { countInStock, EXPRESS_FACTOR, getYear, type Offer, type World } from '#domain';
import { translate } from '#i18n';
import type { Session } from '#session';
import { formatSpare } from '../play/rack-room/part-text.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { SectionCard } from '../shell/controls/card.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';

const formatOffer = (offer: Offer): string =>
  offer.kind === 'spare'
    ? formatSpare(offer.spare)
    : translate(`values:${offer.kind === 'device' ? 'model' : 'card'}.${offer.id}`, {});

/** Sells spares, devices and cards at a review. */
export function Shop({ session, world }: { readonly session: Session; readonly world: World }) {
  const { t } = useTranslation('year');
  const { money, rules } = getYear(world);
  const listOffers = (isSpare: boolean) => (
    <ul className="year-offers">
      {rules.offers
        .filter(({ kind }) => (kind === 'spare') === isSpare)
        .map((offer) => (
          <OfferRow key={offer.id} session={session} offer={offer} count={countInStock(world, offer)} />
        ))}
    </ul>
  );
  return (
    <SectionCard
      className="debrief-card year-stack"
      title={<span aria-live="polite">{t('shop.title', { money: formatDollars(money) })}</span>}
    >
      {listOffers(true)}
      <p className="year-note">{t('shop.sparesNote', { factor: EXPRESS_FACTOR })}</p>
      <details>
        <summary>{t('shop.devices')}</summary>
        {listOffers(false)}
        <p className="year-note">{t('shop.devicesNote')}</p>
      </details>
    </SectionCard>
  );
}

function OfferRow({
  session,
  offer,
  count,
}: {
  readonly session: Session;
  readonly offer: Offer;
  readonly count: number;
}) {
  const { t } = useTranslation('year');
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
    </li>
  );
}
