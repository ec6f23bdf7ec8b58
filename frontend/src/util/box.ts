/** Describes a rectangle whose sides are parallel to the axes. */
export interface Box {
  left: number
  top: number
  right: number
  bottom: number
}
