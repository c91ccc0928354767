import './question.css';

/** A question's text as body text, with one paragraph for each line. */
export function QuestionStem({ text, id }: { readonly text: string | undefined; readonly id?: string }) {
  const paragraphs = text?.split('\n').filter((line) => line.trim() !== '') ?? [];
  return (
    <div className="question-stem" id={id}>
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
    </div>
  );
}
