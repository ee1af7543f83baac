# expect 1:1: refused: Nesting Depth exceeded max 20; at most 20 levels
cluster: [[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]
