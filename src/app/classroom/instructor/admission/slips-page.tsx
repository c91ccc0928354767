import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import type { GradebookRow } from '#classroom';
import { hrefOf } from '../../../platform/routes/route.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { QrCode } from '../../../shell/qr-code.tsx';
import { formatPersonalCode } from '../../trainee/activity-text.ts';
import { formatJoinLink } from '../../trainee/join-link.ts';
import { ClassUnavailablePage } from '../controls/class-unavailable-page.tsx';
import { sortByName } from '../course/gradebook-export.ts';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { isLoopbackUrl, useJoinAddress } from './use-join-address.ts';
import '../../../play/print/handout.css';
import './slips.css';

/** The printable slips with which a course's trainees sign in. */
export function SlipsPage({ courseId }: { readonly courseId: string }) {
  const { t } = useTranslation(['courses', 'handout', 'class']);
  const { data, problem } = useInstructorQuery(classRoutes.getGradebook({ id: courseId }));
  const { address } = useJoinAddress();
  const [selected, setSelected] = useState('');
  if (data === undefined || address === null)
    return problem === null ? <LoadingScreen /> : <ClassUnavailablePage problem={problem} />;
  const { pin, settings } = data.course;
  const rows = sortByName(data.rows.filter(({ code }) => code !== ''));
  return (
    <div className="app-screen handout">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="handout-tools">
          <h1>{t('slips.title', { title: settings.title })}</h1>
          <div className="app-row">
            <ActionButton kind="primary" onPress={() => window.print()}>
              {t('handout:print')}
            </ActionButton>
            <LinkButton href={hrefOf({ screen: 'trainer', classId: courseId, view: 'teach' })}>
              {t('handout:backToCourse')}
            </LinkButton>
            <SelectField
              label={t('slips.for')}
              isInline
              value={selected}
              options={[
                { id: '', label: t('slips.everyone') },
                ...rows.map(({ id, name }) => ({ id, label: name })),
              ]}
              onChange={setSelected}
            />
          </div>
          <p className="app-text">{t('slips.lead')}</p>
          {isLoopbackUrl(address) && <p className="app-notice">{t('class:firewall.loopback')}</p>}
        </header>
        <ul className="slips">
          {rows
            .filter(({ id }) => selected === '' || id === selected)
            .map((row) => (
              <Slip key={row.id} row={row} title={settings.title} address={address} pin={pin} />
            ))}
        </ul>
      </main>
    </div>
  );
}

function Slip(props: {
  readonly row: GradebookRow;
  readonly title: string;
  readonly address: string;
  readonly pin: string;
}) {
  const { t } = useTranslation(['courses', 'class']);
  const { row, title, address, pin } = props;
  const details = [
    [t('class:desk.address'), address],
    [t('class:desk.pin'), `${pin.slice(0, 3)} ${pin.slice(3)}`],
    [t('class:course.code'), formatPersonalCode(row.code)],
  ];
  return (
    <li>
      <div>
        <h2>{row.name}</h2>
        <p>{title}</p>
        <dl>
          {details.map(([term, value]) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        <p>{t('slips.steps')}</p>
      </div>
      <QrCode text={formatJoinLink(address, pin, row)} label={t('slips.scan', { name: row.name })} />
    </li>
  );
}
