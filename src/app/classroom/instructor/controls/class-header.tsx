import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import { selectTranslation } from '#i18n';
import { CopyButton } from '../../../shell/controls/copy-button.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { QrCode } from '../../../shell/qr-code.tsx';
import { formatJoinLink } from '../../trainee/join-link.ts';
import { useJoinAddress } from '../admission/use-join-address.ts';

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
  const { address, choices, select } = useJoinAddress();
  const link = address === null ? null : formatJoinLink(address, pin);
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
          <dd>{address}</dd>
          {!props.isProjected && link !== null && (
            <dd className="class-link app-row">
              <CopyButton size="small" text={link}>
                {t('desk.copyLink')}
              </CopyButton>
              {choices.length > 1 && (
                <SelectField
                  label={t('desk.adapter')}
                  isInline
                  value={address ?? ''}
                  options={choices.map(({ url, adapter, isVirtual }) => ({
                    id: url,
                    label: t(isVirtual ? 'desk.virtualAdapter' : 'desk.realAdapter', {
                      adapter,
                      host: new URL(url).hostname,
                    }),
                  }))}
                  onChange={select}
                />
              )}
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
      {link !== null && <QrCode text={link} label={t('desk.code', { address: link })} />}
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
