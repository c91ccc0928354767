import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { MAX_TEXT_LENGTH } from '#classroom';
import { type ExamSessionOverview, getTimeLimitMs, isQuiz } from '#exam';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import { formatDateTimeInput } from './date-time-input.ts';
import { downloadExamResults } from './exam-results.ts';
import { hrefOfExamPage } from './exam-subpage.ts';
import { MINUTES_INPUT, RequestDialog } from './request-dialog.tsx';
import type { SessionAction, SessionRequest } from './use-exam-session.ts';

/** The time that a reopened session allows for joining, in addition to the exam's duration. */
const REOPEN_MARGIN_MS = 30 * 60_000;

type Control = 'announce' | 'extra' | 'reopen';

interface SessionControlsProps {
  readonly classId: string;
  readonly overview: ExamSessionOverview;
  readonly request: SessionRequest;
  readonly act: SessionAction;
}

/** The commands that apply to the whole session, and the links to its reports. */
export function SessionControls(props: SessionControlsProps) {
  const { t } = useTranslation('exam-session');
  const { t: classText } = useTranslation(['class', 'exam-session']);
  const { classId, overview } = props;
  const [open, setOpen] = useState<Control | null>(null);
  const button = (control: Control) => (
    <ActionButton onPress={() => setOpen(control)}>{t(`${control}.open`)}</ActionButton>
  );
  const [check, impactDialog] = useImpactCheck();
  const close = async () => {
    const isConfirmed = await check({
      classId,
      change: { activities: { [classId]: { state: 'closed' } } },
      title: t('close.title'),
      note: t('close.body'),
      confirm: t('close.open'),
    });
    if (isConfirmed) props.act(examRoutes.close({ id: classId }));
  };
  const closeButton = <ActionButton onPress={() => void close()}>{t('close.open')}</ActionButton>;
  const link = (page: 'analysis' | 'certificates') => (
    <LinkButton kind="quiet" href={hrefOfExamPage(classId, page)}>
      {t(`${page}.title`)}
    </LinkButton>
  );
  return (
    <div className="class-tools">
      {button('announce')}
      {button('extra')}
      {overview.course === undefined &&
        (overview.clock < overview.facts.until ? closeButton : button('reopen'))}
      <span className="class-tools-end">
        {link('analysis')}
        {!isQuiz(overview.facts.exam) && link('certificates')}
        <ActionButton kind="quiet" onPress={() => downloadExamResults(overview, classText)}>
          {classText('desk.csv')}
        </ActionButton>
      </span>
      {impactDialog}
      {open !== null && <ControlDialog {...props} control={open} onClose={() => setOpen(null)} />}
    </div>
  );
}

function ControlDialog(
  props: SessionControlsProps & { readonly control: Control; readonly onClose: () => void },
) {
  const { t } = useTranslation('exam-session');
  const { classId: id, overview, control, request, onClose } = props;
  const { facts, session } = overview;
  const [earliestStart] = useState(Math.max(overview.clock, facts.from));
  const forms = {
    announce: {
      input: { maxLength: MAX_TEXT_LENGTH },
      onSend: (text: string) => request(examRoutes.announce({ id, body: { text } })),
    },
    extra: {
      input: { ...MINUTES_INPUT, defaultValue: session.sharedExtraMinutes || 10 },
      onSend: (minutes: string) =>
        request(examRoutes.setSharedExtraTime({ id, body: { minutes: Number(minutes) } })),
    },
    reopen: {
      input: {
        type: 'datetime-local',
        defaultValue: formatDateTimeInput(earliestStart + getTimeLimitMs(facts.exam) + REOPEN_MARGIN_MS),
      },
      onSend: (until: string) =>
        request(examRoutes.reopen({ id, body: { until: new Date(until).getTime() } })),
    },
  };
  return (
    <RequestDialog
      {...forms[control]}
      title={t(`${control}.title`)}
      label={t(`${control}.label`)}
      hint={t(`${control}.hint`)}
      confirm={t(`${control}.confirm`)}
      onClose={onClose}
    />
  );
}
