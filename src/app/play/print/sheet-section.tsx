import type { ReactNode } from 'react';
import { CodeText } from '../../shell/code-text.tsx';

/** A titled part of a handout. Unless `canSplit` is set, it is printed on a single page. */
export function SheetSection(props: {
  readonly title: string;
  readonly canSplit?: boolean;
  readonly children: ReactNode;
}) {
  return (
    <section className="handout-section" data-can-split={props.canSplit === true}>
      <h3>{props.title}</h3>
      {props.children}
    </section>
  );
}

/** A numbered list of steps. */
export function StepList(props: {
  readonly steps: readonly ReactNode[];
  readonly lang?: string | undefined;
  readonly className?: string;
}) {
  return (
    <ol className={props.className ?? 'handout-steps'} lang={props.lang}>
      {props.steps.map((step, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the same step can occur more than once
        <li key={index}>{typeof step === 'string' ? <CodeText text={step} /> : step}</li>
      ))}
    </ol>
  );
}
