import { type ReactNode, useId } from 'react';
import { Card } from './controls/card.tsx';
import './next-card.css';

/** Presents one thing to do next, with `children` below its name and `actions` beside it. */
export function NextCard(props: {
  readonly heading: string;
  readonly name: string;
  readonly actions: ReactNode;
  readonly children: ReactNode;
  readonly isLoading?: boolean;
}) {
  const id = useId();
  return (
    <Card as="section" className="next-card" aria-labelledby={id} data-loading={props.isLoading || undefined}>
      <div>
        <h2 className="app-eyebrow" id={id}>
          {props.heading}
        </h2>
        <p className="next-name">{props.name}</p>
        {props.children}
      </div>
      <span className="app-row">{props.actions}</span>
    </Card>
  );
}
