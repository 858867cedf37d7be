module github.com/copartition/copartition/go

go 1.27
