import type { ComponentProps } from 'react';
import { classNames } from '#ui';
import './form.css';

export interface FormProps extends Omit<ComponentProps<'form'>, 'onSubmit'> {
  /** Receives the values of the fields and of the pressed button, once the browser has validated them. */
  readonly onSubmit: (form: FormData) => unknown;
}

/** A form that stacks its fields. Submitting it does not load a page. */
export function Form({ className, onSubmit, ...props }: FormProps) {
  return (
    <form
      {...props}
      className={classNames('app-form', className)}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit(new FormData(event.currentTarget, event.nativeEvent.submitter));
      }}
    />
  );
}

/** Returns a form field's text, or undefined if it is empty. */
export const readText = (form: FormData, name: string): string | undefined =>
  String(form.get(name) ?? '') || undefined;

export function readNumber(form: FormData, name: string): number | undefined {
  const text = readText(form, name);
  return text === undefined ? undefined : Number(text);
}
