import { useTranslation } from 'react-i18next';
import { hrefOf } from '../routes/route.ts';
import { QrCode } from '../shell/qr-code.tsx';

/** Shows how to join the class: the URL, the PIN and a QR code that contains both. */
export function JoinDetailsHeader(props: {
  readonly title: string;
  readonly pin: string;
  /** The number of people who have joined. */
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
