import { type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassFindings } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { loadTopicSlide, type TopicSlide } from '../../../platform/progress/find-topic.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { type CommonFinding, listCommonFindings, listNotBegun } from './common-findings.ts';
import { FindingCard, TopicCard } from './review-cards.tsx';
import { listAnsweredTopics, listTopicResults, withinModules } from './topic-results.ts';
import { useClassFindings } from './use-class-findings.ts';
import './findings.css';

interface ListProps {
  /** The number of cards in each list until the instructor asks for all. */
  readonly limit: number;
  readonly showsNames: boolean;
  /** The names of a course's activities, by ID. Absent in the list of one activity. */
  readonly activityNames?: ReadonlyMap<string, string>;
  /** The module that introduced the activity. Its predictions are listed even if no finding shares their topic. */
  readonly moduleId?: string | undefined;
  /** The modules from which the course has a lab or an introduction. */
  readonly taughtModules?: readonly string[];
}

const countMisses = (findings: ClassFindings | null): number =>
  findings?.questions.flatMap(({ missedBy }) => missedBy).length ?? 0;

/** Lists what a course or an activity should teach again, and to whom. It reloads when `version` changes. */
export function ReviewList(props: ListProps & { readonly id: string; readonly version?: string }) {
  const { t } = useTranslation('courses');
  const { findings, problem } = useClassFindings(props.id, props.version);
  const taught = findings && withinModules(findings, props.taughtModules ?? []);
  const untaught = countMisses(findings) - countMisses(taught);
  const status = findings ? t('review.pending', { count: findings.pending }) : t('loading');
  return (
    <>
      <ApiErrorNotice problem={problem} />
      {findings?.pending !== 0 && problem === null && <p role="status">{status}</p>}
      {taught && <Lists {...props} findings={taught} hasOmissions={untaught + taught.pretestMisses > 0} />}
      {untaught > 0 && <p className="class-quiet">{t('review.untaught', { count: untaught })}</p>}
      {findings !== null && findings.pretestMisses > 0 && (
        <p className="class-quiet">{t('review.pretest', { count: findings.pretestMisses })}</p>
      )}
      {findings !== null && findings.failed > 0 && (
        <p className="class-quiet">{t('review.failed', { count: findings.failed })}</p>
      )}
    </>
  );
}

/** Keeps the known slides while more are loading, so that the list does not disappear as it grows. */
function useTopicSlides(topics: readonly string[]): ReadonlyMap<string, TopicSlide | null> | null {
  const load = async () =>
    new Map(await Promise.all(topics.map(async (one) => [one, await loadTopicSlide(one)] as const)));
  const loaded = useResolvedValue(load, [...new Set(topics)].sort().join());
  const [known, setKnown] = useState(loaded);
  useEffect(() => setKnown((earlier) => loaded ?? earlier), [loaded]);
  return loaded ?? known;
}

function Lists({
  findings,
  ...props
}: ListProps & { readonly findings: ClassFindings; readonly hasOmissions: boolean }) {
  const { t } = useTranslation('courses');
  const { limit, showsNames, activityNames, moduleId } = props;
  const common = listCommonFindings(findings.labs);
  const topics = common.flatMap(({ topic }) => topic ?? []);
  const slides = useTopicSlides([...topics, ...listAnsweredTopics(findings)]);
  if (slides === null) return null;
  const results = listTopicResults(findings, slides);
  const others = results.filter(
    ({ topic, questions }) =>
      !topics.includes(topic) && (activityNames || questions.length > 0 || topic.startsWith(`${moduleId}/`)),
  );
  const getCardProps = (topic: string | null) => ({ slide: slides.get(topic ?? '') ?? null, showsNames });
  const notBegun = findings.labs
    .map((lab) => ({ ...lab, names: listNotBegun(lab) }))
    .filter(({ names }) => names.length > 0);
  const isEmpty =
    common.length + others.length + findings.pending + findings.failed === 0 && !props.hasOmissions;
  const renderCards = (kind: CommonFinding['kind']) => (
    <Cards limit={limit} name={kind}>
      {common
        .filter((one) => one.kind === kind)
        .map((one) => (
          <FindingCard
            key={one.key}
            {...getCardProps(one.topic)}
            common={one}
            lab={activityNames?.get(one.activity)}
            // A topic's answers appear once, with its most common finding.
            result={results.find(
              ({ topic }) => topic === one.topic && common.find((each) => each.topic === topic) === one,
            )}
          />
        ))}
    </Cards>
  );
  return (
    <>
      {isEmpty && <p className="class-quiet">{t('review.none')}</p>}
      {renderCards('mistake')}
      {renderCards('stuck')}
      {notBegun.length > 0 && <h3>{t('review.status.notBegun')}</h3>}
      {notBegun.map(({ activity, names }) => (
        <p key={activity}>
          <strong>
            {[activityNames?.get(activity), t('review.count', { count: names.length })]
              .filter(Boolean)
              .join(' · ')}
          </strong>
          {showsNames && `: ${names.join(', ')}`}
        </p>
      ))}
      <Cards limit={limit} name="topics">
        {others.map((one) => (
          <TopicCard key={one.topic} {...getCardProps(one.topic)} result={one} />
        ))}
      </Cards>
    </>
  );
}

function Cards(props: {
  readonly limit: number;
  readonly name: CommonFinding['kind'] | 'topics';
  readonly children: readonly ReactNode[];
}) {
  const { t } = useTranslation('courses');
  const { limit, name, children } = props;
  const [showsAll, setShowsAll] = useState(false);
  if (children.length === 0) return null;
  return (
    <>
      <h3>{t(`review.heading.${name}`)}</h3>
      <ol className="review-cards">{showsAll ? children : children.slice(0, limit)}</ol>
      {children.length > limit && (
        <div>
          <ActionButton size="small" onPress={() => setShowsAll(!showsAll)}>
            {showsAll ? t('review.showFewer') : t(`review.showAll.${name}`, { total: children.length })}
          </ActionButton>
        </div>
      )}
    </>
  );
}
