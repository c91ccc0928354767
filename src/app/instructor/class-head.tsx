import { useTranslation } from 'react-i18next';
import { hrefOf } from '../routes/route.ts';
import { QrCode } from '../shell/qr-code.tsx';

/** What the room has to see to come in: the number of the class, the address, and a code that holds both. */
export function ClassHead(props: {
  readonly title: string;
  readonly pin: string;
  /** How many have come in. */
  readonly seats: number;
}) {
  const { t } = useTranslation('class');
  const { title, pin, seats } = props;
  const address = new URL(hrefOf({ screen: 'class', pin }), document.baseURI).href;
  return (
    <header className="class-head">
      <div>
        <h1>{title}</h1>
        <p className="class-quiet">{t('desk.seats', { count: seats })}</p>
      </div>
      <dl className="class-way">
        <div>
          <dt>{t('desk.address')}</dt>
          <dd>{new URL('.', document.baseURI).href}</dd>
        </div>
        <div>
          <dt>{t('desk.pin')}</dt>
          <dd className="class-pin">
            {pin.slice(0, 3)} {pin.slice(3)}
          </dd>
        </div>
      </dl>
      <QrCode text={address} label={t('desk.code', { address })} />
    </header>
  );
}
