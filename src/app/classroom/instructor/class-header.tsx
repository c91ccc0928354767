import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import { selectTranslation } from '#i18n';
import { hrefOf } from '../../platform/routes/route.ts';
import { CopyButton } from '../../shell/controls/copy-button.tsx';
import { QrCode } from '../../shell/qr-code.tsx';

/** Shows how to join the class: the URL, the PIN, and a link and a QR code that contain both. */
export function JoinDetailsHeader(props: {
  readonly title: string;
  readonly pin: string;
  /** The level's title, or a label that identifies an exam session. */
  readonly subject: string;
  /** The number of people who have joined, as text. */
  readonly attendance: string;
  /** Omits the button, which an audience cannot use. */
  readonly isProjected?: boolean;
}) {
  const { t } = useTranslation('class');
  const { title, pin, subject, attendance } = props;
  const address = new URL(hrefOf({ screen: 'class', pin }), document.baseURI).href;
  return (
    <header className="class-head">
      <div>
        <h1>{title}</h1>
        <p className="class-quiet">
          {subject} · <span>{attendance}</span>
        </p>
      </div>
      <dl className="class-way">
        <div>
          <dt>{t('desk.address')}</dt>
          <dd>{new URL('.', document.baseURI).href}</dd>
          {!props.isProjected && (
            <dd className="class-link">
              <CopyButton size="small" text={address}>
                {t('desk.copyLink')}
              </CopyButton>
            </dd>
          )}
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

/** The join details of a class. */
export function ClassHeader({
  snapshot,
  isProjected = false,
}: {
  readonly snapshot: ClassSnapshot;
  readonly isProjected?: boolean;
}) {
  const { t, i18n } = useTranslation('class');
  const { settings, pin } = snapshot.class;
  const title = selectTranslation(settings.levelTitles, i18n.language) ?? settings.levelId;
  return (
    <JoinDetailsHeader
      isProjected={isProjected}
      title={settings.title}
      pin={settings.parent?.coursePin ?? pin}
      subject={settings.year ? t('years.label', { title }) : title}
      attendance={t(snapshot.class.settings.teamSize ? 'desk.teams' : 'desk.seats', {
        count: snapshot.desks.length,
      })}
    />
  );
}
