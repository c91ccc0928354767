import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { joinFindingText } from '#content';
import { ms } from '#kernel';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { hrefOf } from '../../../platform/routes/route.ts';
import { PlaceFigure } from '../../../play/debrief/place-figure.tsx';
import { formatSimulatedClock } from '../../../play/room/clock-text.ts';
import { CodeText } from '../../../shell/code-text.tsx';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { DialogBody, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { formatElapsedTime } from '../dashboard/elapsed-time.ts';
import { useInstructorApi } from '../data/instructor-api.ts';
import { replaySeatAttempt } from '../data/seat-runs.ts';
import type { CommonFinding, Occurrence } from './common-findings.ts';
import { explainFinding, nameFinding } from './finding-name.ts';
import './findings.css';

/** Shows where a finding happened, on the rack or in the console, at a moment when it can be seen. */
export function FindingMoment(props: { readonly occurrence: Occurrence; readonly quotesDebrief?: boolean }) {
  const { run, finding } = props.occurrence;
  const { t } = useTranslation('courses');
  const api = useInstructorApi();
  const { seat, attempt } = run;
  const replayed = useResolvedValue(() => replaySeatAttempt(api, seat, attempt), `${seat} ${attempt}`);
  const session = replayed?.ok ? replayed.value.session : null;
  const { moment, place } = finding.scene ?? {};
  const world = useMemo(() => moment && session?.worldAt(ms(moment.at), moment.logLength), [session, moment]);
  const formatTime = (at: number) =>
    session ? formatSimulatedClock(session.frame().world, at) : formatElapsedTime(at);
  return (
    <>
      {props.quotesDebrief && replayed !== null && (
        <>
          <p className="class-quiet">{t('review.debrief')}</p>
          <p>
            <CodeText text={joinFindingText(explainFinding(finding, formatTime))} />
          </p>
        </>
      )}
      <div className="finding-moment">
        {replayed === null && <p role="status">{t('loading')}</p>}
        {replayed?.ok === false && <ApiErrorNotice problem={replayed.error} />}
        {session && world && place && <PlaceFigure session={session} world={world} place={place} />}
      </div>
    </>
  );
}

/** Shows one trainee's moment with the text of their debrief. */
export function MomentDialog(props: {
  readonly common: CommonFinding;
  readonly showsNames: boolean;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['courses', 'class']);
  const { common, showsNames, onClose } = props;
  const [name, setName] = useState(common.example.name);
  const occurrence = common.occurrences.find((one) => one.name === name) ?? common.example;
  const { run, finding } = occurrence;
  const view = { seat: run.seat, isPast: true, attempt: run.attempt } as const;
  return (
    <ModalDialog title={<CodeText text={nameFinding(finding)} />} size="wide" onClose={onClose}>
      <DialogBody isTextOnly={!showsNames}>
        <div className="course-page">
          {showsNames && (
            <SelectField
              label={t('review.trainee')}
              isInline
              value={occurrence.name}
              options={common.occurrences.map((one) => ({ id: one.name, label: one.name }))}
              onChange={setName}
            />
          )}
          <FindingMoment key={occurrence.name} occurrence={occurrence} quotesDebrief />
        </div>
      </DialogBody>
      <DialogCloseActions onClose={onClose}>
        {showsNames && (
          <LinkButton href={hrefOf({ screen: 'trainer', classId: common.activity, view })}>
            {t('class:debrief.whole')}
          </LinkButton>
        )}
      </DialogCloseActions>
    </ModalDialog>
  );
}
