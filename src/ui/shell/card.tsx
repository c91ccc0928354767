import type { ReactNode } from 'react';
import type { StatusTone } from './tone.tsx';
import { ToneIcon } from './tone.tsx';

export interface CardProps {
  readonly title?: ReactNode;
  /** Defaults to 3. */
  readonly headingLevel?: 2 | 3 | 4;
  readonly tone?: StatusTone;
  /** Content to the right of the title, such as a timestamp. */
  readonly aside?: ReactNode;
  readonly children?: ReactNode;
  /** The HTML element to render. Defaults to `article`. */
  readonly as?: 'article' | 'section' | 'div' | 'li';
}

/** A panel in the application shell, used for pager messages, objective lists and levels. */
export function Card(props: CardProps): ReactNode {
  const { as: Element = 'article', tone = 'neutral' } = props;
  const Heading = `h${props.headingLevel ?? 3}` as const;
  return (
    <Element className="s-card" data-tone={tone}>
      {props.title === undefined ? null : (
        <header className="s-card-head">
          <Heading className="s-card-title">
            <ToneIcon tone={tone} />
            {props.title}
          </Heading>
          {props.aside === undefined ? null : <span className="s-card-aside">{props.aside}</span>}
        </header>
      )}
      {props.children}
    </Element>
  );
}
