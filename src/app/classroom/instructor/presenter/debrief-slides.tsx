import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import { getCauseText, type LevelText } from '#levels';
import { createEventFormatter } from '../../../play/debrief/event-formatter.ts';
import { CodeText } from '../../../shell/code-text.tsx';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { getOptionLetter } from '../../trainee/vote/option-letter.ts';
import { formatElapsedTime } from '../dashboard/elapsed-time.ts';
import { ClassTimeAxis } from '../debrief/class-time-axis.tsx';
import { OutageBar } from '../debrief/outage-bar.tsx';
import { haveSameCauses } from '../debrief/run-highlights.ts';
import { nameCommonFinding } from '../findings/common-findings.ts';
import { FindingMoment } from '../findings/finding-moment.tsx';
import { explainFinding, nameFinding } from '../findings/finding-name.ts';
import { BarChart } from './bar-chart.tsx';
import type {
  ChartContent,
  ContrastedRun,
  DiscussionContent,
  FindingContent,
  TimelinesContent,
} from './debrief-content.ts';
import { FittedBox } from './fitted-box.tsx';

const MAX_EVENTS = 10;

export function ChartSlide({ content: { kind, tallies, total } }: { readonly content: ChartContent }) {
  const { t } = useTranslation('presenter');
  return (
    <FittedBox>
      <h1>{t(`debrief.${kind}.title`)}</h1>
      <p className="class-quiet">{t(`debrief.${kind}.caption`)}</p>
      <BarChart tallies={tallies} total={total} />
    </FittedBox>
  );
}

/** Shows a common finding where it happened in one run, without naming anyone. */
export function FindingSlide({ content: { common } }: { readonly content: FindingContent }) {
  const { t } = useTranslation('courses');
  const { occurrences, example, participants } = common;
  return (
    <div className="presenter-columns">
      <FittedBox className="presenter-statement">
        <p className="class-quiet">{t(`review.slideLabel.${common.kind}`)}</p>
        <h1>
          <CodeText text={nameCommonFinding(common)} />
        </h1>
        <p>
          <strong>{t('review.trainees', { trainees: occurrences.length, count: participants })}</strong>
        </p>
        <p>
          <CodeText
            text={
              common.kind === 'stuck' ? nameFinding(example.finding) : explainFinding(example.finding).advice
            }
          />
        </p>
      </FittedBox>
      <FindingMoment key={common.key} occurrence={example} />
    </div>
  );
}

export function TimelinesSlide({ content: { runs, text } }: { readonly content: TimelinesContent }) {
  const { t } = useTranslation(['presenter', 'class']);
  const endMs = Math.max(1, ...runs.map((run) => run.endMs));
  const showsCauses = !haveSameCauses(runs);
  const named = runs.map((run, index) => ({
    run,
    name: t('debrief.run', { letter: getOptionLetter(index) }),
  }));
  return (
    <FittedBox>
      <h1>{t('debrief.timelines')}</h1>
      {showsCauses && <p>{t('class:debrief.differentCauses')}</p>}
      <ul className="class-timeline">
        {named.map(({ run, name }) => (
          <li key={run.id}>
            <strong>{name}</strong>
            <OutageBar run={run} endMs={endMs} name={name} />
            <span>
              {run.isCompleted
                ? t('class:debrief.lost', { value: formatNumber(run.lostUserMs / USER_MS_PER_MINUTE) })
                : t('class:debrief.incomplete')}
            </span>
          </li>
        ))}
        <ClassTimeAxis endMs={endMs} />
      </ul>
      <div className="presenter-runs">
        {named.map(({ run, name }) => (
          <KeyEvents key={run.id} run={run} name={name} text={text} showsCauses={showsCauses} />
        ))}
      </div>
    </FittedBox>
  );
}

function KeyEvents(props: {
  readonly run: ContrastedRun;
  readonly name: string;
  readonly text: LevelText;
  readonly showsCauses: boolean;
}) {
  const { t } = useTranslation(['presenter', 'class']);
  const { keyEvents, log, isCompleted, causeIds, mistake } = props.run;
  const causes = causeIds.flatMap((id) => getCauseText(props.text, id).summary ?? []);
  const format = createEventFormatter(log, keyEvents, (id) => props.text.objectives[id]?.title ?? id);
  const omitted = keyEvents.length - MAX_EVENTS;
  return (
    <section>
      <h2>
        {props.name} · {t(isCompleted ? 'debrief.completed' : 'class:debrief.incomplete')}
      </h2>
      {mistake && (
        <p>
          <CodeText text={t('debrief.mistake', { name: nameFinding(mistake) })} />
        </p>
      )}
      {props.showsCauses && causes.length > 0 && (
        <p className="class-quiet">
          <CodeText text={causes.join(' ')} />
        </p>
      )}
      <ol>
        {keyEvents.slice(0, MAX_EVENTS).map((event) => (
          <li key={event.id}>
            <span className="class-quiet">{formatElapsedTime(event.at)}</span> {format(event)}
          </li>
        ))}
      </ol>
      {omitted > 0 && <p className="class-quiet">{t('debrief.more', { count: omitted })}</p>}
    </section>
  );
}

export function DiscussionSlide({
  content: { question, showsAnswer },
}: {
  readonly content: DiscussionContent;
}) {
  const { t } = useTranslation(['presenter', 'handout']);
  return (
    <FittedBox className="presenter-statement">
      <p className="class-quiet">{t('debrief.discussion')}</p>
      <h1>{t(`handout:questions.${question.prompt}`)}</h1>
      <blockquote>
        <CodeText text={question.subject} />
      </blockquote>
      {showsAnswer && (
        <p>
          <strong>{t('handout:questions.answer')}</strong> <CodeText text={question.answer} />
        </p>
      )}
    </FittedBox>
  );
}
