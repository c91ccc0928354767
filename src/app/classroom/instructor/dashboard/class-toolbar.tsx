import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClassSnapshot, labRoutes } from '#api';
import {
  type ClassClockState,
  type ClassSpeed,
  computeClassClockState,
  getLabActivity,
  type InstructorCommandBody,
} from '#classroom';
import { formatClock, t as translate } from '#i18n';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { findModuleOfLevel } from '../../../platform/progress/course-order.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { ActionButton, LinkButton, ToggleButton } from '../../../shell/controls/button.tsx';
import { SegmentedControl } from '../../../shell/controls/segmented-control.tsx';
import { IntroductionLink } from '../../trainee/introduction-link.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { withRandomCommandId } from '../data/instructor-commands.ts';
import { useInstructorCommandList } from '../data/use-instructor-commands.ts';
import { LessonPlanDialog } from '../lesson/lesson-plan-dialog.tsx';
import { PresenterButton } from '../presenter/presenter-button.tsx';
import { downloadClassResults } from '../results/results.ts';
import { useResultExport } from '../results/use-result-export.tsx';
import { countPendingDesks } from './desk-record.ts';
import { InjectFaultDialog } from './inject-fault-dialog.tsx';
import { SendMessageDialog } from './send-message-dialog.tsx';

const speeds = ['paused', '1', '10', '60'] as const;

/**
 * The instructor's toolbar. Faults and messages go to the selected desks, or to all if none is selected.
 * Speed changes always apply to the whole class.
 */
export function ClassToolbar({
  snapshot,
  seats,
}: {
  readonly snapshot: ClassSnapshot;
  readonly seats: readonly string[];
}) {
  const { t } = useTranslation('class');
  const { commands, sendError, clearError, send } = useCommandSender(snapshot.class.id);
  const [open, setOpen] = useState<'none' | 'inject' | 'say' | 'plan'>('none');
  const to = seats.length === 0 ? ('all' as const) : seats;
  const recipients = to === 'all' ? t('desk.toAll') : t('desk.toChosen', { count: seats.length });
  const { hasSimulation, faults } = getLabActivity(snapshot.class.settings);
  const allowsFaults = faults === 'injected';
  const close = () => setOpen('none');
  const sendAndClose = async (bodies: readonly Omit<InstructorCommandBody, 'id'>[]) => {
    if ((await send(bodies)) === null) close();
  };
  const dialogButton = (name: 'inject' | 'say' | 'plan', kind?: 'primary') => (
    <ActionButton
      kind={kind}
      onPress={() => {
        clearError();
        setOpen(name);
      }}
    >
      {t(`desk.${name}`)}
    </ActionButton>
  );
  return (
    <section className="class-tools" aria-label={t('trainer.title')}>
      {hasSimulation && (
        <SpeedControls
          snapshot={snapshot}
          time={computeClassClockState(commands.data ?? [], snapshot.clock)}
          onSpeedChange={(pace) => void sendAndClose([{ to: 'all', at: null, pace }])}
        />
      )}
      {allowsFaults && dialogButton('inject', 'primary')}
      {dialogButton('say')}
      {allowsFaults && dialogButton('plan')}
      <span className="class-quiet">{recipients}</span>
      <ViewLinks snapshot={snapshot} />
      {open === 'none' && <ApiErrorNotice problem={sendError} />}
      {open === 'inject' && (
        <InjectFaultDialog
          snapshot={snapshot}
          seats={seats}
          recipientLabel={recipients}
          problem={sendError}
          onInject={(body) => void sendAndClose([{ to, ...body }])}
          onClose={close}
        />
      )}
      {open === 'say' && (
        <SendMessageDialog
          recipientLabel={recipients}
          problem={sendError}
          onSend={(say) => void sendAndClose([{ to, at: null, say }])}
          onClose={close}
        />
      )}
      {open === 'plan' && (
        <LessonPlanDialog snapshot={snapshot} commands={commands} onSend={send} onClose={close} />
      )}
    </section>
  );
}

/** Sends instructor commands in order, stopping at the first error, and then reloads the command list. */
function useCommandSender(classId: string) {
  const api = useInstructorApi();
  const commands = useInstructorCommandList(classId);
  const [sendError, setSendError] = useState<ApiError | null>(null);
  const send = async (bodies: readonly Omit<InstructorCommandBody, 'id'>[]) => {
    let error: ApiError | null = null;
    for (const body of bodies) {
      const response = await api(labRoutes.sendCommand({ id: classId, body: withRandomCommandId(body) }));
      if (response.ok) continue;
      error = response.error;
      break;
    }
    setSendError(error);
    void commands.refresh();
    return error;
  };
  return { commands, sendError, clearError: () => setSendError(null), send };
}

/**
 * Shows the shared clock's speed control, or a button that pauses everyone if trainees control their own
 * speed.
 */
function SpeedControls(props: {
  readonly snapshot: ClassSnapshot;
  readonly time: ClassClockState;
  readonly onSpeedChange: (pace: ClassSpeed) => void;
}) {
  const { t } = useTranslation('class');
  const { pace, at } = props.time;
  if (props.snapshot.class.settings.clock === 'own')
    return (
      <ToggleButton
        isSelected={pace === 'paused'}
        onPress={() => props.onSpeedChange(pace === 'paused' ? 'own' : 'paused')}
      >
        {t(pace === 'paused' ? 'desk.goOn' : 'desk.pauseAll')}
      </ToggleButton>
    );
  return (
    <div className="app-row">
      <SegmentedControl
        label={t('desk.pace')}
        value={speeds.find((id) => id === String(pace)) ?? 'paused'}
        onChange={(id) => props.onSpeedChange(id === 'paused' ? id : (Number(id) as 1 | 10 | 60))}
        segments={speeds.map((id) => ({
          id,
          label: id === 'paused' ? translate('room:clock.pause') : `${id}×`,
          content: id === 'paused' ? '❚❚' : `${id}×`,
        }))}
      />
      <strong className="class-time">{formatClock(at)}</strong>
    </div>
  );
}

function ViewLinks({ snapshot }: { readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation('class');
  const { schedule, levelId, parent } = snapshot.class.settings;
  const link = (view: 'debrief' | 'projector' | 'handout' | 'notes') => (
    <LinkButton kind="quiet" href={hrefOf({ screen: 'trainer', classId: snapshot.class.id, view })}>
      {t(`desk.${view}`)}
    </LinkButton>
  );
  const call = labRoutes.getResults({ id: snapshot.class.id });
  const [startExport, exportDialog] = useResultExport(call, countPendingDesks);
  return (
    <span className="class-tools-end">
      {parent === undefined && (
        <IntroductionLink
          moduleId={schedule?.introduction ?? findModuleOfLevel(levelId)?.id}
          isPresented
          isInToolbar
        />
      )}
      {link('debrief')}
      {parent === undefined ? link('projector') : <PresenterButton courseId={parent.courseId} kind="quiet" />}
      {link('handout')}
      {link('notes')}
      <ActionButton kind="quiet" onPress={() => startExport((results) => downloadClassResults(results, t))}>
        {t('desk.csv')}
      </ActionButton>
      {exportDialog}
    </span>
  );
}
