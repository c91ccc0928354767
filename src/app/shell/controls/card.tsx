import { type ComponentProps, type ElementType, type ReactNode, useId } from 'react';
import { classNames } from '#ui';
import './card.css';

type CardProps<Tag extends ElementType> = ComponentProps<Tag> & { readonly as?: Tag };

/** A bordered surface. `as` selects the element, which defaults to `div`. */
export function Card<Tag extends ElementType = 'div'>({ as, className, ...props }: CardProps<Tag>) {
  const Element = as ?? 'div';
  return <Element {...props} className={classNames('app-card', className)} />;
}

/** A card that is a region of the page, named by its heading. */
export function SectionCard({
  title,
  children,
  ...props
}: Omit<ComponentProps<'section'>, 'title'> & { readonly title: ReactNode }) {
  const id = useId();
  return (
    <Card {...props} as="section" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      {children}
    </Card>
  );
}
