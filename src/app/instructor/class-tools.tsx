import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClassPace, type ClassTime, classTime, type OrderBody } from '#classroom';
import { t as anyText, formatClock } from '#i18n';
import { SegmentedControl } from '#ui';
import type { Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import { hrefOf } from '../routes/route.ts';
import { InjectDialog } from './inject-dialog.tsx';
import { newOrder } from './new-order.ts';
import { PlanDialog } from './plan-dialog.tsx';
import { downloadResults } from './results.ts';
import { SayDialog } from './say-dialog.tsx';
import { useTrainerLink } from './trainer-link.ts';
import type { ClassNow } from './use-class.ts';
import { useOrders } from './use-orders.ts';

const paces = ['paused', '1', '10', '60'] as const;

/** The instructor's controls. They apply to the selected desks, or to all desks if none is selected. */
export function ClassTools({ now, seats }: { readonly now: ClassNow; readonly seats: readonly string[] }) {
  const { t } = useTranslation('class');
  const ask = useTrainerLink();
  const { orders, look } = useOrders(now.class.id);
  const [open, setOpen] = useState<'none' | 'inject' | 'say' | 'plan'>('none');
  const [problem, setProblem] = useState<Refused | null>(null);
  const to = seats.length === 0 ? ('all' as const) : seats;
  const whom = to === 'all' ? t('desk.toAll') : t('desk.toChosen', { count: seats.length });
  const close = () => setOpen('none');
  const order = async (bodies: readonly Omit<OrderBody, 'id'>[]) => {
    let refused: Refused | null = null;
    for (const body of bodies) {
      const answer = await ask('POST', `classes/${now.class.id}/orders`, newOrder(body));
      if (answer.ok) continue;
      refused = answer.error;
      break;
    }
    setProblem(refused);
    look();
    return refused;
  };
  const give = async (bodies: readonly Omit<OrderBody, 'id'>[]) => {
    if ((await order(bodies)) === null) close();
  };
  const opener = (name: 'inject' | 'say' | 'plan', kind?: 'primary') => (
    <button type="button" className="app-button" data-kind={kind} onClick={() => setOpen(name)}>
      {t(`desk.${name}`)}
    </button>
  );
  return (
    <section className="class-tools" aria-label={t('trainer.title')}>
      <Time
        now={now}
        time={classTime(orders, now.clock)}
        onPace={(pace) => void give([{ to: 'all', at: null, pace }])}
      />
      {opener('inject', 'primary')}
      {opener('say')}
      {opener('plan')}
      <span className="class-quiet">{whom}</span>
      <Views now={now} />
      {problem !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {errorText(problem, t)}
        </p>
      )}
      {open === 'inject' && (
        <InjectDialog
          now={now}
          seats={seats}
          whom={whom}
          onGive={(body) => void give([{ to, ...body }])}
          onClose={close}
        />
      )}
      {open === 'say' && (
        <SayDialog whom={whom} onSay={(say) => void give([{ to, at: null, say }])} onClose={close} />
      )}
      {open === 'plan' && <PlanDialog now={now} orders={orders} onGive={order} onClose={close} />}
    </section>
  );
}

/**
 * Shows the shared clock's speed control, or a button that pauses everyone if trainees control their own
 * speed.
 */
function Time(props: {
  readonly now: ClassNow;
  readonly time: ClassTime;
  readonly onPace: (pace: ClassPace) => void;
}) {
  const { t } = useTranslation('class');
  const { pace, at } = props.time;
  if (props.now.class.settings.clock === 'own')
    return (
      <button
        type="button"
        className="app-button"
        aria-pressed={pace === 'paused'}
        onClick={() => props.onPace(pace === 'paused' ? 'own' : 'paused')}
      >
        {t(pace === 'paused' ? 'desk.goOn' : 'desk.pauseAll')}
      </button>
    );
  return (
    <div className="app-row">
      <SegmentedControl
        label={t('desk.pace')}
        value={paces.find((id) => id === String(pace)) ?? 'paused'}
        onChange={(id) => props.onPace(id === 'paused' ? id : (Number(id) as 1 | 10 | 60))}
        segments={paces.map((id) => ({
          id,
          label: anyText(`room:play.paceLabel.${id}`),
          content: id === 'paused' ? '❚❚' : `${id}×`,
        }))}
      />
      <strong className="class-time">{formatClock(at)}</strong>
    </div>
  );
}

function Views({ now }: { readonly now: ClassNow }) {
  const { t } = useTranslation('class');
  const link = (view: 'debrief' | 'projector') => (
    <a
      className="app-button"
      data-kind="quiet"
      href={hrefOf({ screen: 'trainer', classId: now.class.id, view })}
    >
      {t(`desk.${view}`)}
    </a>
  );
  const ask = useTrainerLink();
  // The live table may still be waiting for a verification. It is exported only if the server cannot be reached.
  const exportResults = async () => {
    const complete = await ask<ClassNow>('GET', `classes/${now.class.id}/desks`);
    downloadResults(complete.ok ? complete.value : now, t);
  };
  return (
    <span className="class-tools-end">
      {link('debrief')}
      {link('projector')}
      <button type="button" className="app-button" data-kind="quiet" onClick={() => void exportResults()}>
        {t('desk.csv')}
      </button>
    </span>
  );
}
