import { isCorrectAnswer } from '#exam';
import type { ServerServices } from '../services.ts';

/** Lists the answers in every graded attempt at a quiz or exam. Withdrawn questions are skipped. */
export async function readAnswers({ store, exams, grader }: ServerServices, classId: string) {
  const { stock } = await exams.getContent(classId);
  const withdrawn = new Set((await exams.store.withdrawn(classId)).map(({ task }) => task));
  const questions = new Map(
    stock.items.filter(({ id }) => !withdrawn.has(id)).map((item) => [item.id, item]),
  );
  const answers = [];
  for (const seat of await store.seatsOf(classId))
    for (const task of await grader.listSettledTasks(seat)) {
      const question = questions.get(task.id);
      if (task.kind !== 'item' || question === undefined) continue;
      answers.push({
        seat: seat.id,
        question,
        objective: task.objective,
        objectiveTitles: stock.objectives.find(({ id }) => id === task.objective)?.text ?? {},
        isCorrect: isCorrectAnswer(question, task.answer),
      });
    }
  return answers;
}
