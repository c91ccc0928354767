import type { ClassFindings } from '#classroom';
import { findModule } from '../../../platform/progress/course-order.ts';
import {
  findTopicOfLevel,
  findTopicOfSource,
  type TopicSlide,
} from '../../../platform/progress/find-topic.ts';
import { findLabForQuestion } from '../../../platform/progress/topic-labs.ts';

type Question = ClassFindings['questions'][number];

/** Who gave a wrong answer, out of how many trainees. */
export interface WrongAnswers {
  readonly names: readonly string[];
  readonly asked: number;
}

/** The wrong predictions and missed questions on one topic. */
export interface TopicResult {
  /** A topic or, for questions that no slide teaches, their exam objective. */
  readonly topic: string;
  readonly prediction: WrongAnswers;
  readonly quiz: WrongAnswers;
  /** The questions that were missed, by the most trainees first. */
  readonly questions: readonly Question[];
}

function findTopicOfQuestion({ fact, page, objective }: Question): string {
  const lab = findLabForQuestion({ objective, reference: { facts: [], ...(page && { handbook: page }) } });
  return findTopicOfSource(fact, page) ?? findTopicOfLevel(lab ?? '') ?? objective;
}

const getTopicOfVote = ({ module, screen }: ClassFindings['votes'][number]): string => `${module}/${screen}`;

export const listAnsweredTopics = ({ questions, votes }: ClassFindings): readonly string[] => [
  ...new Set([...questions.map(findTopicOfQuestion), ...votes.map(getTopicOfVote)]),
];

/** Omits a posttest's questions about other modules. The objective of such a question is its module. */
export const withinModules = (findings: ClassFindings, modules: readonly string[]): ClassFindings => ({
  ...findings,
  questions: findings.questions.filter(
    ({ objective }) => !findModule(objective) || modules.includes(objective),
  ),
});

const sortNames = (names: readonly string[]) => [...new Set(names)].sort((a, b) => a.localeCompare(b));

const countAffected = ({ prediction, quiz }: TopicResult): number =>
  new Set([...prediction.names, ...quiz.names]).size;

/** Ranks the topics by their number of trainees, so that a single wrong answer never heads the list. */
export function listTopicResults(
  findings: ClassFindings,
  slides: ReadonlyMap<string, TopicSlide | null>,
): readonly TopicResult[] {
  const topics = new Map(findings.questions.map((one) => [one, findTopicOfQuestion(one)]));
  const results = listAnsweredTopics(findings).map((topic): TopicResult => {
    const options = slides.get(topic)?.screen.question?.options ?? [];
    const votes = findings.votes.flatMap((vote) =>
      options.flatMap(({ id, right }) =>
        getTopicOfVote(vote) === topic && id === vote.choice ? { name: vote.trainee, right } : [],
      ),
    );
    const questions = findings.questions.filter((one) => topics.get(one) === topic);
    return {
      topic,
      prediction: {
        names: sortNames(votes.flatMap(({ name, right }) => (right ? [] : name))),
        asked: votes.length,
      },
      quiz: {
        names: sortNames(questions.flatMap(({ missedBy }) => missedBy)),
        asked: new Set(questions.flatMap(({ askedOf }) => askedOf)).size,
      },
      questions: questions
        .filter(({ missedBy }) => missedBy.length > 0)
        .sort((a, b) => b.missedBy.length - a.missedBy.length || a.id.localeCompare(b.id)),
    };
  });
  return results
    .filter((one) => countAffected(one) > 0)
    .sort((a, b) => countAffected(b) - countAffected(a) || a.topic.localeCompare(b.topic));
}
