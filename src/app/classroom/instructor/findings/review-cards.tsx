import { type ReactNode, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TopicSlide } from '../../../platform/progress/find-topic.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { CodeText } from '../../../shell/code-text.tsx';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { localize } from '../../../shell/module-title.ts';
import { countById } from '../presenter/tallies.ts';
import { type CommonFinding, nameCommonFinding } from './common-findings.ts';
import { MomentDialog } from './finding-moment.tsx';
import { nameFinding } from './finding-name.ts';
import type { TopicResult } from './topic-results.ts';

interface CardProps {
  readonly slide: TopicSlide | null;
  readonly showsNames: boolean;
}

function ReviewCard(props: {
  readonly title: string;
  readonly slide: TopicSlide | null;
  readonly onShow?: () => void;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('courses');
  const { slide, onShow } = props;
  const titleId = useId();
  return (
    <Card as="li" className="review-card">
      <h4 id={titleId}>
        <CodeText text={props.title} />
      </h4>
      {props.children}
      <div className="app-row">
        {onShow && (
          <ActionButton size="small" aria-describedby={titleId} onPress={onShow}>
            {t('review.moment')}
          </ActionButton>
        )}
        {slide && (
          <LinkButton size="small" href={hrefOf({ ...slide.route, isPresented: true, back: location.hash })}>
            {t('review.slide', { title: localize(slide.screen.title) })}
          </LinkButton>
        )}
      </div>
    </Card>
  );
}

export function FindingCard(
  props: CardProps & {
    readonly common: CommonFinding;
    /** Names the lab in a list that covers several. */
    readonly lab: string | undefined;
    readonly result: TopicResult | undefined;
  },
) {
  const { t } = useTranslation('courses');
  const { common, lab, result, slide, showsNames } = props;
  const { occurrences, example, participants } = common;
  const [isShown, setShown] = useState(false);
  const name = nameFinding(example.finding);
  const listNames = (isCorrected: boolean) =>
    occurrences.flatMap((one) => (one.isCorrected === isCorrected ? one.name : [])).join(', ');
  const others = occurrences.filter(({ finding }) => nameFinding(finding) !== name).length;
  const isStuck = common.kind === 'stuck';
  const corrected = occurrences.filter(({ isCorrected }) => isCorrected).length;
  const facts = [lab, others > 0 && !isStuck && t('review.similar', { count: others })].filter(Boolean);
  const reasons = countById(occurrences.map((one) => ({ id: nameFinding(one.finding) })));
  const listNamesFor = (reason: string) =>
    occurrences.flatMap((one) => (nameFinding(one.finding) === reason ? one.name : [])).join(', ');
  return (
    <ReviewCard title={nameCommonFinding(common)} slide={slide} onShow={() => setShown(true)}>
      <p>
        <strong>{t('review.trainees', { trainees: occurrences.length, count: participants })}</strong>
        {showsNames && !isStuck && listNames(false) !== '' && `: ${listNames(false)}`}
      </p>
      {corrected > 0 && (
        <p>
          {t('review.corrected', { count: corrected })}
          {showsNames && `: ${listNames(true)}`}
        </p>
      )}
      {isStuck &&
        reasons.map(({ id, count }) => (
          <p key={id}>
            <CodeText text={`${id} (${showsNames ? listNamesFor(id) : count})`} />
          </p>
        ))}
      {facts.length > 0 && <p className="class-quiet">{facts.join(' · ')}</p>}
      {result && <WrongAnswerLists result={result} slide={slide} showsNames={showsNames} />}
      {isShown && <MomentDialog common={common} showsNames={showsNames} onClose={() => setShown(false)} />}
    </ReviewCard>
  );
}

export function TopicCard(props: CardProps & { readonly result: TopicResult }) {
  const { result, slide } = props;
  const title = localize(slide?.screen.title ?? result.questions[0]?.objectiveTitles ?? {});
  return (
    <ReviewCard title={title || result.topic} slide={slide}>
      <WrongAnswerLists {...props} />
    </ReviewCard>
  );
}

function WrongAnswerLists({ result, slide, showsNames }: CardProps & { readonly result: TopicResult }) {
  const { t } = useTranslation('courses');
  const texts = {
    prediction: [localize(slide?.screen.question?.text ?? {})],
    quiz: result.questions.map(({ titles, missedBy, askedOf }) =>
      t('review.question', { text: localize(titles), missed: missedBy.length, asked: askedOf.length }),
    ),
  };
  return (['prediction', 'quiz'] as const).map((kind) => {
    const { names, asked } = result[kind];
    return (
      names.length > 0 && (
        <details key={kind}>
          <summary>
            <strong>
              {t(`review.${kind}`, { share: t('review.trainees', { trainees: names.length, count: asked }) })}
            </strong>
            {showsNames && `: ${names.join(', ')}`}
          </summary>
          {[...new Set(texts[kind])].map((text) => (
            <p key={text} className="class-quiet">
              <CodeText text={text} />
            </p>
          ))}
        </details>
      )
    );
  });
}
